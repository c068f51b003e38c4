namespace ActorDist.Bench.Recipes.ZooKeeper;

/// <summary>Locates ZooKeeper and its Python client, Kazoo.</summary>
internal static class ZooKeeperInstallation
{
    /// <summary>The message shown if either is missing.</summary>
    public const string HowToInstall =
        "ZooKeeper or Kazoo is not installed. To compare with it: apt-get install zookeeper python3-kazoo (Debian 12; 3.8). "
        + "The zookeeperd package is not needed.";

    /// <summary>The server JAR, whose manifest lists its dependencies.</summary>
    public const string Server = "/usr/share/java/zookeeper.jar";

    /// <summary>The system's Python: the one that Debian's packages are for.</summary>
    public const string Python = "/usr/bin/python3";

    /// <summary>The Java that runs it.</summary>
    public const string Java = "/usr/bin/java";

    /// <summary>Whether all required programs are installed.</summary>
    public static bool IsThere => File.Exists(Server) && File.Exists(Java) && File.Exists(Python) && Directory.Exists("/usr/lib/python3/dist-packages/kazoo");
}
