using System.Text.RegularExpressions;

namespace ActorDist.Harness.Applications;

/// <summary>Replaces a dependency's address in a connection string or a URL with the address of a node's link to it.</summary>
internal sealed class AddressRedirect(AppDependency dependency, string linkHost, int linkPort)
{
    private const int PostgresPort = 5432;
    private const int SqlServerPort = 1433;

    /// <summary>A connection string may be the value in <c>NAME=VALUE</c>, and may be in quotes.</summary>
    private const string FieldStart = """(?<=(?:^|[;="])\s*)""";

    private const string FieldEnd = """(?=\s*(?:[;"]|$))""";

    private static readonly string[] Loopback = ["localhost", "127.0.0.1", "[::1]"];
    private static readonly TimeSpan MatchTimeout = TimeSpan.FromSeconds(10);

    public AppDependency Dependency => dependency;

    private string Host
    {
        get
        {
            var names = Loopback.Contains(dependency.Host, StringComparer.OrdinalIgnoreCase) ? Loopback : [dependency.Host];
            return $"(?:{string.Join('|', names.Select(Regex.Escape))})";
        }
    }

    /// <summary>Returns the same text if it does not have the address.</summary>
    public string Apply(string text)
    {
        // As in postgres://localhost:5432/shop, or SQL Server's localhost,1433.
        text = Pattern($@"(?<![\w.-]){Host}(?<mark>[:,]){dependency.Port}(?!\d)").Replace(text, $"{linkHost}${{mark}}{linkPort}");

        var host = Pattern($@"{FieldStart}(?<key>Host|Server|Data Source)\s*=\s*(?:tcp:)?{Host}{FieldEnd}");
        if (host.Match(text) is not { Success: true } found)
            return text;

        var port = Pattern($@"{FieldStart}Port\s*=\s*(?<number>\d+){FieldEnd}");
        if (port.Match(text) is { Success: true } given)
        {
            var isSame = string.Equals(given.Groups["number"].Value, $"{dependency.Port}", StringComparison.Ordinal);
            return isSame ? port.Replace(host.Replace(text, $"${{key}}={linkHost}"), $"Port={linkPort}") : text;
        }

        // Without a port, only the key tells which kind of server the client expects.
        return (found.Groups["key"].Value.ToLowerInvariant(), dependency.Port) switch
        {
            ("host", PostgresPort) => host.Replace(text, $"${{key}}={linkHost};Port={linkPort}"),
            (not "host", SqlServerPort) => host.Replace(text, $"${{key}}={linkHost},{linkPort}"),
            _ => text,
        };
    }

    private static Regex Pattern(string pattern) =>
        new(pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, MatchTimeout);
}
