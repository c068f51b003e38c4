using Akka.Cluster;
using Akka.Cluster.SBR;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.DistributedData;
using Akka.Remote;

namespace ActorDist.Node.Configuration;

/// <summary>
/// Detects misspelt settings. A setting is known if it is in actordist.conf, in one of Akka's reference files, or in a section with
/// user-defined keys.
/// </summary>
internal sealed class KnownSettings
{
    /// <summary>Sections with user-defined keys.</summary>
    private static readonly string[] FreeSections =
    [
        "akka.actor.serializers", "akka.actor.serialization-bindings", "akka.actor.serialization-identifiers", "akka.actor.deployment",
        "akka.cluster.role", "actordist.quorum.buckets", "akka.remote.adapters", "akka.coordinated-shutdown.phases", "akka.cluster.distributed-data.durable",
    ];

    /// <summary>The init of 0.1.1652 and earlier wrote this setting into node.conf, and those files must open. It has no effect.</summary>
    private const string Retired = "actordist.requests.single-record";

    private readonly Config _known;

    /// <summary>Collects the known settings from actordist.conf and Akka's reference files.</summary>
    /// <param name="defaults">actordist.conf.</param>
    public KnownSettings(Config defaults)
    {
        _known = defaults
            .WithFallback(ClusterSharding.DefaultConfig())
            .WithFallback(ClusterSingleton.DefaultConfig())
            .WithFallback(DistributedData.DefaultConfig())
            .WithFallback(ConfigurationFactory.FromResource<Akka.Cluster.Cluster>("Akka.Cluster.Configuration.Cluster.conf"))
            .WithFallback(ConfigurationFactory.FromResource<RemoteActorRefProvider>("Akka.Remote.Configuration.Remote.conf"))
            .WithFallback(ConfigurationFactory.Default());
    }

    /// <summary>Every known setting, with its default.</summary>
    internal IEnumerable<(string Path, HoconValue Value)> All => Leaves(_known);

    /// <summary>Rejects a layer with an unknown setting or a value of the wrong type. The source names the layer in the error.</summary>
    /// <exception cref="SettingException">A setting is invalid.</exception>
    public void Check(Config layer, string source)
    {
        foreach (var (path, value) in Leaves(layer).Where(leaf => leaf.Path is not Retired))
        {
            if (_known.HasPath(path))
            {
                if (SettingTypes.Mismatch(path, value, _known.GetValue(path)) is { } mismatch)
                    throw new SettingException($"{source}: {path} must be {mismatch}.");
            }
            else if (!value.IsObject() && !FreeSections.Any(free => path.StartsWith(free + ".", StringComparison.Ordinal)))
            {
                throw new SettingException($"{source}: there is no setting {path}. All settings are in actordist.conf and Akka's reference.");
            }
        }
    }

    /// <summary>Runs Akka's own readers, which would otherwise fail only while the actor system starts.</summary>
    /// <exception cref="SettingException">Akka rejects a value.</exception>
    internal void CheckWithAkka(Config settings)
    {
        // Hide the seeds from Akka's check. PeerSettings validates them, and accepts more forms than Akka does.
        var all = ConfigurationFactory.ParseString("akka.cluster.seed-nodes = []").WithFallback(settings).WithFallback(_known);
        if (AkkaError(all) is not { } error)
            return;
        // Akka's errors rarely name the setting, so find the one whose default changes the outcome.
        var culprit = Leaves(settings.GetValue("akka"), "akka").FirstOrDefault(leaf =>
            _known.GetString(leaf.Path) is { } usual
            && !string.Equals(usual, leaf.Value.GetString(), StringComparison.Ordinal)
            && !string.Equals(error, AkkaError(With(leaf.Path, usual)), StringComparison.Ordinal));
        throw new SettingException($"Akka rejects {culprit.Path ?? "the settings"}: {error}");

        Config With(string path, string value) =>
            ConfigurationFactory.ParseString($"{path} = {HoconLayers.Quote(value)}").WithFallback(all);
    }

    /// <summary>The settings of a configuration, each with its full path.</summary>
    internal static IEnumerable<(string Path, HoconValue Value)> Leaves(Config config) => config.IsEmpty ? [] : Leaves(config.Root, "");

    private static string? AkkaError(Config config)
    {
        try
        {
            var core = new Akka.Actor.Settings(system: null, config);
            _ = (Akka.Event.Logging.LogLevelFor(core.LogLevel), Akka.Event.Logging.LogLevelFor(core.StdoutLogLevel));
            _ = new RemoteSettings(config);
            if (new ClusterSettings(config, PeerSettings.SystemName).DowningProviderType != typeof(NoDowning))
                _ = new SplitBrainResolverSettings(config);
            _ = new PhiAccrualFailureDetector(config.GetConfig("akka.cluster.failure-detector"), ev: null);
            _ = ReplicatorSettings.Create(config.GetConfig("akka.cluster.distributed-data"));
            _ = ClusterShardingSettings.Create(config.GetConfig("akka.cluster.sharding"), config.GetConfig("akka.cluster.singleton"));
            return null;
        }
        catch (Exception e)
        {
            // Catch broadly, because these readers report bad values with exceptions of many types.
            return e.Message.ReplaceLineEndings(" ");
        }
    }

    private static IEnumerable<(string Path, HoconValue Value)> Leaves(HoconValue value, string prefix)
    {
        if (!value.IsObject() || (value.IsEmpty && prefix.Length > 0))
        {
            return [(prefix, value)];
        }

        // "a.b" in quotes is one key, not the setting a.b.
        return value.GetObject().Items.SelectMany(item =>
        {
            var key = item.Key.Length == 0 || item.Key.Contains('.', StringComparison.Ordinal) ? $"\"{item.Key}\"" : item.Key;
            return Leaves(item.Value, prefix.Length == 0 ? key : $"{prefix}.{key}");
        });
    }
}
