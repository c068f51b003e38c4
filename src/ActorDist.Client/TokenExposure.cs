namespace ActorDist.Client;

/// <summary>Keeps the token from crossing the network unencrypted. Redirects need no check, because the client follows none.</summary>
internal static class TokenExposure
{
    public const string Variable = "ACTORDIST_ALLOW_UNENCRYPTED_TOKEN";

    public static bool IsExposedAt(Uri address) => !Connections.UsesTls(address) && !address.IsLoopback;

    /// <exception cref="ArgumentException">The options have a token, and do not allow it to be exposed at this address.</exception>
    public static void Check(ClientOptions options, Uri address)
    {
        if (options.Token is null || options.AllowsUnencryptedToken || !IsExposedAt(address))
            return;

        throw new ArgumentException(
            $"The token would be sent unencrypted to {address.Authority}. Use an https address. If something else encrypts "
            + $"the connection, set {nameof(ClientOptions.AllowsUnencryptedToken)} or {Variable}=1.",
            nameof(options));
    }
}
