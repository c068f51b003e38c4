using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Management.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The doctor's summary from every running node, and what only this machine knows: which processes have ended, and why.</summary>
/// <param name="Views">One for each node that answered.</param>
/// <param name="Processes">One sentence for each process that gave no view.</param>
/// <param name="Commands">The repair, in order.</param>
internal sealed record ClusterHealth(IReadOnlyList<HealthView> Views, IReadOnlyList<string> Processes, IReadOnlyList<string> Commands)
{
    /// <summary>How long to wait for the nodes' views to settle. It covers the failure detector of every profile.</summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(10);

    private const string Up = "cluster.sh up";

    private static readonly string[] Launchers = ["cluster.sh ", "cluster.ps1 ", "lab cluster "];

    /// <summary>The command that starts the missing nodes, as a HOCON string.</summary>
    public static string QuotedStartCommand => $"\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(Installation.Current.Hint(Up))}\"";

    /// <summary>That command without this user's folders, as <c>status --json</c> has it.</summary>
    private static string StartCommand => new Installation(AppContext.BaseDirectory).Hint(Up);

    [JsonIgnore]
    public bool HasCutLinks => Commands.Any(command => command.EndsWith(" fault heal", StringComparison.Ordinal));

    public static async Task<ClusterHealth> ReadAsync(ClusterHome home, CancellationToken cancellation)
    {
        var answers = await Task.WhenAll(home.Running.Select(node => node.Client.HealthAsync(cancellation)));
        HealthView[] views = [.. answers.OfType<HealthView>()];
        IEnumerable<OwnedProcess> silent = home.Nodes.ExceptBy(views.Select(view => view.Node), node => node.Name, StringComparer.Ordinal);
        var commands = views.SelectMany(view => view.Commands).Select(WithoutFolders);
        if (home.Cloud is { State: not NodeState.Running } cloud)
            silent = silent.Append(cloud);
        if (home.Running.Count == 0 || home.Alive.Count > home.Running.Count || home.Cloud is { State: not NodeState.Running })
            commands = commands.Append(StartCommand);

        // An application does not know which nodes it lacks.
        if (home.Nodes.Except(home.Alive).Any(node => node.Spec.AppPort is not null))
            commands = commands.Append(StartCommand);

        // List each pbm command once, because one node can run it for all. Put "fault heal" first, because a node cannot rejoin across a
        // partition.
        var distinct = commands.DistinctBy(command => command.Split(' ', 3) is ["pbm", _, var rest] ? rest : command, StringComparer.Ordinal)
            .OrderBy(command => !command.EndsWith(" fault heal", StringComparison.Ordinal));
        return new ClusterHealth(
            views,
            [.. silent.GroupBy(Describe, process => process.Name, StringComparer.Ordinal).Select(same => $"{Names.Of(same)}: {same.Key}")],
            [.. distinct]);
    }

    /// <summary>Waits until the nodes have noticed what happened to the processes, so that a kill is not followed by the state before it.</summary>
    public static async Task<ClusterHealth> SettledAsync(ClusterHome home, CancellationToken cancellation)
    {
        ClusterHealth? health = null;
        await Polling.UntilAsync(
            async _ => (health = await ReadAsync(home, cancellation)).IsSettled(home), SettleTimeout, TimeSpan.FromMilliseconds(250), cancellation);
        return health!;
    }

    /// <summary>Omits the deaths that the caller has just reported. If one start repairs the cluster, recommends that start.</summary>
    public ClusterHealth AfterKill(IReadOnlyList<string> killed)
    {
        var names = Names.Of(killed);
        string[] others = [.. Processes.Where(line => !line.StartsWith($"{names}: ended", StringComparison.Ordinal))];
        string[] reported = [$"Not in the cluster: {names}."];
        var isOneStart = killed.Count == 1 && others.Length == 0 && Views.Any(view => Registers(view) is "available" or null);
        return new ClusterHealth(
            [.. Views.Select(view => view with { Causes = [.. view.Causes.Except(reported, StringComparer.Ordinal)] })],
            others,
            isOneStart && Commands.All(IsStart) ? [$"cluster.sh start {names}"] : Commands);
    }

    public override string ToString() => Installation.Current.Hint(string.Join(Environment.NewLine, Lines()));

    /// <summary>Null for an application.</summary>
    private static string? Registers(HealthView view) => view.Services.GetValueOrDefault("registers");

    private static bool IsStart(string command) => command.EndsWith(" up", StringComparison.Ordinal)
        && Launchers.Any(launcher => command.Contains(launcher, StringComparison.Ordinal));

    /// <summary>
    /// Removes the folders from script paths. Nodes report the paths as typed at start-up, and the user may have changed directory since.
    /// </summary>
    private static string WithoutFolders(string command) =>
        IsStart(command) ? StartCommand : command[(command.LastIndexOf("/pbm ", StringComparison.Ordinal) + 1)..];

    private IEnumerable<string> Lines()
    {
        foreach (var side in Views.GroupBy(
            view => string.Join($"{Environment.NewLine}  ", [view.Message, .. view.Causes.Select(TerminalText.Escape), .. view.Notes]),
            StringComparer.Ordinal))
            yield return $"Seen from {Names.Of(side.Select(view => view.Node))}: {side.Key}";
        foreach (var line in Processes)
            yield return line;
        if (Commands.Count > 0)
            yield return $"To repair, run: {string.Join("; ", Commands.Select(command => IsStart(command) ? Up : command))}";
    }

    private bool IsSettled(ClusterHome home)
    {
        var stopped = home.Nodes.Except(home.Running).Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
        var members = Views.Where(view => view.Reaches().Length > 0).ToList();
        return Views.Count == home.Running.Count && members.TrueForAll(view =>
            !stopped.Overlaps(view.Reaches())
            && Registers(view) is not "unknown"
            && (HasCutLinks || Agrees(view, members[0])));

        // An application's summary counts the members that are Up, so their states must agree too.
        static bool Agrees(HealthView view, HealthView other) => Registers(view) is null
            ? view.Nodes.SequenceEqual(other.Nodes)
            : view.Reaches().SequenceEqual(other.Reaches(), StringComparer.Ordinal);
    }

    private static string Describe(OwnedProcess process) => process.State switch
    {
        NodeState.Paused => "paused.",
        NodeState.Running => "running, but gave no report. Health is unknown.",
        _ when process is not NodeProcess => "not running, so scaling groups get no servers.",
        _ when process.Identity is null => "never started.",
        _ => DescribeEnd(process),
    };

    private static string DescribeEnd(OwnedProcess process)
    {
        string[] prefixes = ["The node has shut down: ", "actordist has ended: ", "actordist cannot start: ", "Unhandled exception. "];

        // The stack trace of an unhandled exception is indented.
        var lastLines = process.LogTail(200).Where(line => !line.StartsWith(' ') && !line.StartsWith("---", StringComparison.Ordinal));
        var parts = lastLines.TakeLast(3).Select(line => line.Split(prefixes, 2, StringSplitOptions.None));
        if (parts.LastOrDefault(each => each.Length == 2) is [_, var reason])
            return $"ended: {TerminalText.Escape(reason).TrimEnd('.')}.";
        return "ended without logging a shutdown, as after a kill or a crash.";
    }
}
