using System.CommandLine;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The options of <c>cluster up</c> that describe the cluster.</summary>
internal sealed class UpOptions
{
    private readonly Option<int> _replicas = new("--replicas")
    {
        Description = "How many nodes of a new cluster store data. The others only serve clients and host shards. Default: all.",
    };

    private readonly Option<string> _profile = new Option<string>("--profile")
    {
        Description = "The settings profile for all nodes.",
        DefaultValueFactory = _ => "demo",
    }.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);

    private readonly Option<string> _cloud = CloudChoice.CreateOption();

    private readonly Option<bool> _freePorts = new("--free-ports")
    {
        Description = "Use free ports instead of the defaults (n1: 4053, HTTP 8081, HTTP/2 9081, pbm 9110).",
    };

    private readonly Option<string[]> _settings = new("--set")
    {
        Description = "Override a setting, as path=value. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string[]> _clockSkews = new("--clock-skew")
    {
        Description = "Skew a node's last-write-wins clock, as in n2=250ms. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string> _buildTime = new("--build-time")
    {
        Description = "The time that the simulated cloud takes to build a server, such as 0, 500ms or 2s.",
        DefaultValueFactory = _ => CloudSpec.UsualBuildTime,
    };

    private readonly RealServerOptions _servers = new();

    public AppOptions App { get; } = new();

    public IReadOnlyList<Option> All =>
    [
        _replicas, _profile, _cloud, _freePorts, _settings, _clockSkews, _buildTime, _servers.Enabled, _servers.Program, _servers.Limit,
        .. App.All,
    ];

    public bool AreAllOmitted(ParseResult parsed) => !All.Any(option => IsTyped(parsed, option));

    /// <summary>The value of <c>--replicas</c>, or null without it.</summary>
    /// <exception cref="ClusterException">It is out of range, or would change the replicas of existing data.</exception>
    public int? Replicas(ParseResult parsed, int? count, ClusterSpec? reused)
    {
        var replicas = parsed.GetResult(_replicas)?.GetValueOrDefault<int>();
        if (replicas < 1 || replicas > count)
            throw new ClusterException($"--replicas must be from 1 to the number of nodes; it is {replicas}.");
        if (replicas is not null && reused is not null && replicas != reused.Replicas)
        {
            throw new ClusterException(
                "--replicas applies only to a new cluster. Add --fresh, or start this one without it and use pbm replicas add or remove.");
        }

        return replicas;
    }

    /// <summary>The typed options that differ from those of an existing cluster.</summary>
    public string[] Differences(ParseResult parsed, ClusterSpec kept)
    {
        var keptSkews = kept.Nodes.Select(node => $"{node.Name}={node.ClockSkew}");
        (Option Option, bool IsInEffect)[] options =
        [
            (_profile, string.Equals(parsed.GetValue(_profile), kept.Profile, StringComparison.Ordinal)),
            (_cloud, CloudChoice.IsInEffect(parsed.GetValue(_cloud), kept)),
            (_freePorts, parsed.GetValue(_freePorts) == kept.FreePorts),
            (_settings, !parsed.GetRequiredValue(_settings).Except(kept.Settings, StringComparer.Ordinal).Any()),
            (_clockSkews, !parsed.GetRequiredValue(_clockSkews).Except(keptSkews, StringComparer.Ordinal).Any()),
            (_buildTime, string.Equals(parsed.GetValue(_buildTime), kept.Cloud?.BuildTime, StringComparison.Ordinal)),
            .. _servers.Compare(parsed, kept.Cloud?.Servers),
            .. App.Compare(parsed, kept.App),
        ];
        return [.. options.Where(each => !each.IsInEffect && IsTyped(parsed, each.Option)).Select(each => each.Option.Name)];
    }

    /// <summary>The cluster that the options describe. <paramref name="reused"/> is the one whose data it takes over, if any.</summary>
    /// <exception cref="ClusterException">An option is invalid.</exception>
    public ClusterSpec SpecOf(ParseResult parsed, int count, ClusterSpec? reused)
    {
        var freePorts = parsed.GetValue(_freePorts);
        var real = _servers.Read(parsed, freePorts ? FreePorts.Next() : RealServerSpec.DefaultBalancerPort);
        var spec = ClusterSpec.Of(count, parsed.GetRequiredValue(_profile), freePorts, SettingsOf(parsed)) with
        {
            Replicas = Replicas(parsed, count, reused) ?? KeptReplicas(reused, count),
            UsesPermit = true,
            Cloud = CloudSpec.Of(freePorts, parsed.GetRequiredValue(_buildTime)) with { Servers = real },
            DashboardPort = freePorts ? FreePorts.Next() : DashboardProcess.DefaultPort,
        };
        spec = parsed.GetRequiredValue(_clockSkews).Aggregate(spec, WithClockSkew);
        spec = CloudChoice.Apply(parsed.GetValue(_cloud), spec, reused);
        if (spec.Cloud is { } cloud)
            _ = CloudCommand.BuildTime(cloud.BuildTime);
        else if (real is not null)
            throw new ClusterException($"{_servers.Enabled.Name} requires the local cloud. Pass --cloud simulated.");
        return spec;
    }

    /// <summary>The cluster that runs an application. It has no cloud, and only the user's own settings.</summary>
    /// <exception cref="ClusterException">An option applies only to ActorDist nodes, or a setting is not path=value.</exception>
    public ClusterSpec AppSpecOf(ParseResult parsed, int? count, AppSpec app)
    {
        if (All.Except([_freePorts, _settings, .. App.All]).FirstOrDefault(option => IsTyped(parsed, option)) is { } unfit)
            throw new ClusterException($"{unfit.Name} applies only to ActorDist nodes, not to --app.");
        return AppOptions.SpecOf(app, count, parsed.GetValue(_freePorts), parsed.GetRequiredValue(_settings));
    }

    /// <summary>The user's settings come last, so they override the launcher's.</summary>
    private List<string> SettingsOf(ParseResult parsed)
    {
        var typed = parsed.GetRequiredValue(_settings);
        List<string> settings = [UpCommand.StartCommandSetting];
        if (parsed.GetValue(_profile) is "demo")
            settings.Add("actordist.faults.enabled=on");

        // Real servers can die at any moment, and there are few enough to check them often.
        if (parsed.GetValue(_servers.Enabled))
            settings.Add("actordist.autoscale.convergence.heal-interval=2s");

        settings.AddRange(typed);
        return settings;
    }

    private static bool IsTyped(ParseResult parsed, Option option) => parsed.GetResult(option) is { Implicit: false };

    private static ClusterSpec WithClockSkew(ClusterSpec spec, string given) =>
        given.Split('=', 2) is [var name, var skew]
            ? spec.WithClockSkew(name, skew)
            : throw new ClusterException($"--clock-skew takes NODE=SKEW, e.g. n2=250ms; got '{given}'.");

    /// <summary>
    /// The replica count for a restarted cluster. The previous count is kept if some nodes were not replicas. Otherwise all nodes are
    /// replicas.
    /// </summary>
    private static int KeptReplicas(ClusterSpec? earlier, int nodes) =>
        earlier is not null && earlier.Replicas < earlier.Nodes.Count ? Math.Min(earlier.Replicas, nodes) : nodes;
}
