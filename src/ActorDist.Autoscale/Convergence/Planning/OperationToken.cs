using System.Globalization;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>
/// Builds the client tokens of create calls. A token does not depend on the owner, so two owners that act on the same group version request
/// the same servers.
/// </summary>
internal static class OperationToken
{
    /// <summary>Builds a client token.</summary>
    /// <param name="version">The group's version.</param>
    /// <param name="launchVersion">The launch configuration's version. It ensures that a token is never reused with a different
    /// body.</param>
    /// <param name="ordinal">The server's zero-based index within this group version.</param>
    public static string Of(long version, long launchVersion, int ordinal) =>
        string.Create(CultureInfo.InvariantCulture, $"{version}-{launchVersion}-{ordinal}");
}
