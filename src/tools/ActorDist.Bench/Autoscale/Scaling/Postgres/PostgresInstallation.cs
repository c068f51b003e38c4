using ActorDist.Harness.Processes;

namespace ActorDist.Bench.Autoscale.Scaling.Postgres;

/// <summary>Locates PostgreSQL, and the Akka.NET program that runs on it.</summary>
internal static class PostgresInstallation
{
    public const string HowToInstall =
        "PostgreSQL was not found. To compare with it: apt-get install postgresql (Debian 12; 15). "
        + "If the package starts a PostgreSQL service, stop it: systemctl disable --now postgresql";

    public const string HowToBuild =
        "The program sql-peer was not found. To compare with PostgreSQL, run scripts/bench.sh scaling in a source checkout.";

    /// <summary>Debian keeps each version's server programs below this folder, and not on PATH.</summary>
    private const string DebianVersions = "/usr/lib/postgresql";

    public static string PeerProgram => Installation.Current.Find("ActorDist.SqlPeer", "sql-peer");

    /// <summary>Returns the folder with the server's programs, or null.</summary>
    public static string? Find()
    {
        var onPath = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var versions = Directory.Exists(DebianVersions) ? Directory.GetDirectories(DebianVersions) : [];
        var newestFirst = versions.OrderDescending(StringComparer.Ordinal).Select(version => Path.Combine(version, "bin"));
        return onPath.Concat(newestFirst).FirstOrDefault(HasServer);
    }

    private static bool HasServer(string folder) =>
        File.Exists(Path.Combine(folder, "initdb")) && File.Exists(Path.Combine(folder, "postgres"));
}
