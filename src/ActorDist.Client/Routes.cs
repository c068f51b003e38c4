namespace ActorDist.Client;

/// <summary>
/// Rejects names that a URL cannot carry. They would reach another route, or make the node reset the request, which looks like a crash.
/// </summary>
internal static class Routes
{
    /// <summary>A node accepts 8 KiB, which over HTTP/2 includes the method and a host name of up to 255 characters.</summary>
    private const int MaxLength = 7900;

    /// <summary>Escapes a name as one segment of a path.</summary>
    /// <exception cref="RefusedException">The name cannot be part of a URL.</exception>
    public static string Segment(string kind, string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name is "" or "." or "..")
            throw new RefusedException(400, $"'{name}' cannot be the name of a {kind} over HTTP. Choose another name.");

        if (name.Contains('\0', StringComparison.Ordinal))
            throw new RefusedException(400, $"The name of a {kind} cannot contain the NUL character over HTTP. Choose another name.");

        return Uri.EscapeDataString(name);
    }

    /// <exception cref="RefusedException">The route is too long.</exception>
    public static void CheckLength(string route)
    {
        if (route.Length > MaxLength)
            throw new RefusedException(414, $"The URL has {route.Length} characters, and the limit is {MaxLength}. Use a shorter name.");
    }
}
