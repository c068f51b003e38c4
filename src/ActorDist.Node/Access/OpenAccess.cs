using ActorDist.Node.Configuration;

namespace ActorDist.Node.Access;

/// <summary>The warning for a node that a proxy publishes without a token. The node still starts, because the proxy may authenticate.</summary>
internal static class OpenAccess
{
    public const string Problem = "actordist.http.public-url is set without a token, so anyone who reaches that URL can change the cluster";
    public const string Remedy = "Set actordist.token-file or ACTORDIST_TOKEN";

    public static bool Applies(NodeSettings settings) => settings.PublicUrl is not null && settings.HttpTokens.IsEmpty;
}
