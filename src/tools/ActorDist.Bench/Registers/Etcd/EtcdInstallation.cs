namespace ActorDist.Bench.Registers.Etcd;

/// <summary>Locates etcd.</summary>
internal static class EtcdInstallation
{
    /// <summary>The message shown if etcd is missing.</summary>
    public const string HowToInstall =
        "There is no etcd on the PATH. To compare with it: apt-get install etcd-server (Debian 12; 3.4). "
        + "If the package starts an etcd service, stop it: systemctl disable --now etcd";

    /// <summary>Returns the etcd executable on PATH, or null.</summary>
    public static string? Find() =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .Select(folder => Path.Combine(folder, "etcd"))
        .FirstOrDefault(File.Exists);
}
