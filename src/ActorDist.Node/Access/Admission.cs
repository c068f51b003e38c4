namespace ActorDist.Node.Access;

/// <summary>The result of a request's token check, for routes that return secrets.</summary>
/// <param name="IsGranted">True if the request has a valid token or no token is configured.</param>
internal sealed record Admission(bool IsGranted)
{
    /// <summary>Returns the result for a request. A server without a token guard grants every request.</summary>
    public static Admission Of(HttpContext http) => http.Features.Get<Admission>() ?? new Admission(IsGranted: true);
}
