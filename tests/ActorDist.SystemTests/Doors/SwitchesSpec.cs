using System.Text.Json;
using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>
/// Tries a node's pbm help on the node. Each example must be a valid command, and each switch must change its command's output.
/// </summary>
[FullTier]
public sealed partial class SwitchesSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private static readonly string Nonsense = new('\u00a7', 700);

    /// <summary>Not run, because they would stop or partition the shared cluster, or need a cloud that it lacks.</summary>
    private static readonly string[] Untried = ["cluster leave", "cluster down", "fault kill", "fault pause", "cloud fault"];

    /// <summary>Switches that change only the timing or the node of an action, so the output does not show their effect.</summary>
    private static readonly string[] Unseen =
    [
        "quorum get --blocking-repair", "quorum siblings --blocking-repair", "fault cut --one-way", "fault slow --one-way", "fault mend --one-way", "fault bridge -A", "fault bridge -B",
        "replicas replace --with", "replicas replace --force",
        "replicas remove --force", "cluster down --force",
        // These need a backup that differs from the cluster. RestoreRunbookSpec checks the effect of each.
        "backup restore --key", "backup restore --prefix", "backup restore --overwrite", "backup restore --dry-run",
        // These need a restored cluster. RestoreFinishSpec and ClusterOwnershipSpec check their effect.
        "backup finish --force", "backup finish --adopt", "backup finish --adopt-unmarked",
        // This needs a replica that is down. RestoreUnderLoadSpec checks its effect.
        "backup create --allow-partial",
        // pbm sets these for each part of a file. BackupTransferSpec checks their effect.
        "backup download --offset", "backup upload --size", "backup upload --data",
        // These concern the copy that pbm makes. BackupTransferSpec checks their effect.
        "backup create --keep", "backup download --keep", "backup delete --sha256",
        // This matters only on a node that is behind. CrdtResumeSpec checks the catching up.
        "crdt watch --after",
    ];

    /// <summary>The setup that a command needs before its switches have an effect. {K} is a fresh name.</summary>
    private static readonly Dictionary<string, string> Before = new(StringComparer.Ordinal)
    {
        ["register"] = "register put -k {K} -v 1",
        ["quorum"] = "quorum put -k b/{K} -v 1",
        ["names"] = "register put -k {K} -v 1",
        ["crdt get"] = "crdt create -k {K} -t pncounter",
        ["crdt watch"] = "crdt create -k {K} -t pncounter",
        ["autoscale delete"] = "autoscale create -t {T} -n {K} --min 1",
        ["recipe lock acquire"] = "recipe lock acquire -k {K} -s {S}",
        ["recipe rwlock read"] = "recipe rwlock write -k {K} -s {S}",
        ["recipe rwlock write"] = "recipe rwlock write -k {K} -s {S}",
        ["recipe semaphore acquire"] = "recipe semaphore acquire -k {K} -s {S} -m 1",
        ["recipe election acquire"] = "recipe election acquire -k {K} -s {S}",
    };

    /// <summary>Additional arguments for a command.</summary>
    private static readonly Dictionary<string, string> Besides = new(StringComparer.Ordinal)
    {
        ["register list"] = "-p {K}",
        ["txn run --fail"] = "-c {K}=1",
        ["events tail"] = "-s 1h",
        ["autoscale load"] = "-n 5",
        ["quorum resolve"] = "-v 2 --seen n1:1",
        ["crdt remove"] = "-e x -t aw-set",
        ["crdt edge"] = "--from a --to b -t aw-graph",
        ["fault slow"] = "-d 1ms --from n1 --to n2",
        ["recipe lock acquire --reentrant"] = "-s {S}",
        ["quorum --strict"] = "--sloppy",
        ["quorum --sloppy"] = "--strict",
        ["crdt inc"] = "-t pncounter",
        ["crdt dec"] = "-t pncounter",
        ["crdt create"] = "-t pncounter",
        ["crdt reset"] = "-t resettable-counter",
        ["crdt transfer"] = "-t bounded-counter",
        ["crdt add"] = "-t aw-set",
        ["crdt set"] = "-t mv-register",
        ["crdt enable"] = "-t ew-flag",
        ["crdt disable"] = "-t ew-flag",
        ["crdt edit"] = "-t text",
    };

    /// <summary>The command that shows what a write has stored.</summary>
    private static readonly Dictionary<string, string> Behind = new(StringComparer.Ordinal)
    {
        ["register"] = "register get -k {K}",
        ["quorum"] = "quorum get -k b/{K}",
    };

    /// <summary>The value to compare with, if the command would stay silent or run long without the switch.</summary>
    private static readonly Dictionary<string, string> Baseline = new(StringComparer.Ordinal)
    {
        ["events tail --since"] = "1h",
        ["log tail --level"] = "loud",
        ["autoscale load -N"] = "5",
    };

    private int _names;

    [Fact]
    public async Task Should_accept_every_help_example_and_honour_every_switch()
    {
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        using var second = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        var tenant = $"help-{Guid.NewGuid():N}";
        var session = Session().Match((await RunAsync("recipe session open -l 1h")).Text).Value;
        await RunAsync($"autoscale create -t {tenant} -n web");
        await RunAsync($"autoscale policy -g {tenant}/web -n up -c 1");
        var (faults, tried) = (new List<string>(), 0);
        foreach (var palette in pbm.Palettes.EnumerateArray())
        {
            var module = palette.GetProperty("name").GetString()!;
            foreach (var command in palette.GetProperty("commands").EnumerateArray())
            {
                var what = $"{module} {command.GetProperty("name").GetString()}";
                if (Untried.Contains(what, StringComparer.Ordinal))
                    continue;
                foreach (var argument in command.GetProperty("arguments").EnumerateArray())
                {
                    var name = argument.GetProperty("switches").EnumerateArray().Last().GetString()!;
                    if (Unseen.Contains($"{what} {name}", StringComparer.Ordinal))
                        continue;
                    tried++;
                    var (with, without) = await BothAsync(what, command, argument, name);
                    if (string.Equals(with, without, StringComparison.Ordinal))
                        faults.Add($"{what} {name} changes nothing: {with[..Math.Min(with.Length, 160)]}");
                }
            }
        }

        await RunAsync("fault heal");
        Assert.True(faults.Count == 0, string.Join(Environment.NewLine, faults));
        Assert.True(tried > 250, $"only {tried} switches were tried");

        async Task<(string Text, bool IsUsage)> RunAsync(string line) => await pbm.RunAsync(line.Split(' '), isStreaming: false, Cancellation);

        async Task<(string With, string Without)> BothAsync(string what, JsonElement command, JsonElement argument, string name) =>
            (await SayAsync(what, command, argument, name, isGiven: true), await SayAsync(what, command, argument, name, isGiven: false));

        // A waiting command prints nothing, so a second client gives it what it waits for.
        async Task<(string Text, bool IsUsage)> UnblockedAsync(List<string> words, string key)
        {
            var before = await OtherAsync("show");
            var waiting = pbm.RunAsync(words, isStreaming: false, Cancellation);
            var isQueue = words[1] is "queue" or "work-queue";

            // A lock shows its waiters. A queue does not, so there a take that was sent later has to come back empty.
            if (isQueue)
                await OtherAsync("take");
            else
                await Eventually.HoldsAsync(async () => waiting.IsCompleted || await OtherAsync("show") != before);
            await OtherAsync(isQueue ? "put -v item" : $"release -s {session}");
            return await waiting;

            Task<(string Text, bool IsUsage)> OtherAsync(string line) =>
                second.RunAsync($"recipe {words[1]} {line} -k {key}".Split(' '), isStreaming: false, Cancellation);
        }

        async Task<string> SayAsync(string what, JsonElement command, JsonElement argument, string name, bool isGiven)
        {
            var (module, key) = (what.Split(' ')[0], $"k{++_names}");
            string Filled(string line) => line.Replace("{K}", key, StringComparison.Ordinal)
                .Replace("{S}", session, StringComparison.Ordinal).Replace("{T}", tenant, StringComparison.Ordinal);
            if ((Before.GetValueOrDefault(what) ?? Before.GetValueOrDefault(module)) is { } before)
                await RunAsync(Filled(before));
            var words = new List<string>(what.Split(' '));
            var (isFlag, isMandatory) = (argument.GetProperty("flag").GetBoolean(), argument.GetProperty("mandatory").GetBoolean());
            var switches = argument.GetProperty("switches").EnumerateArray().Select(one => one.GetString()!).ToArray();
            foreach (var other in command.GetProperty("arguments").EnumerateArray().Where(other => other.GetProperty("mandatory").GetBoolean()))
            {
                var isThis = string.Equals(other.GetProperty("switches")[0].GetString(), switches[0], StringComparison.Ordinal);
                if (!isThis || !isGiven)
                    words.AddRange([other.GetProperty("switches")[0].GetString()!, Sample(module, other.GetProperty("name").GetString()!, what)]);
            }

            string?[] besides = [Besides.GetValueOrDefault(what), Besides.GetValueOrDefault($"{what} {name}"), Besides.GetValueOrDefault($"{module} {name}")];
            foreach (var pair in besides.OfType<string>().SelectMany(line => Pair().Matches(Filled(line)).Select(match => match.Value.Trim().Split(' '))))
            {
                if (!switches.Contains(pair[0], StringComparer.Ordinal) && !words.Contains(pair[0], StringComparer.Ordinal))
                    words.AddRange(pair);
            }

            if (isGiven)
                words.AddRange(isFlag ? [name] : [name, Nonsense]);
            else if (Baseline.TryGetValue($"{what} {name}", out var value))
                words.AddRange([name, value]);
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{Cluster.Clock.ElapsedMilliseconds} ms: {what} {(isGiven ? "with" : "without")} {name}");
            var (text, isUsage) = isGiven && module is "recipe" && name is "--wait"
                ? await UnblockedAsync(words, key)
                : await pbm.RunAsync(words, command.GetProperty("streaming").GetBoolean(), Cancellation);
            Assert.False(isUsage, $"{string.Join(' ', words)}: {text}");
            if (Behind.GetValueOrDefault(module) is { } behind && !isFlag)
                text += (await RunAsync(Filled(behind))).Text;
            return Varying().Replace(text, "#");

            string Sample(string palette, string input, string of) => (palette, input) switch
            {
                ("quorum", "key") => $"b/{key}",
                ("autoscale" or "cloud", "group") when of is "autoscale delete" => $"{tenant}/{key}",
                ("autoscale" or "cloud", "group") => $"{tenant}/web",
                ("autoscale", "change") or ("recipe", "count" or "number" or "token" or "limit") or ("register", "expected") => "1",
                ("autoscale", "launch") => """{"type":"launch_server","args":{"server":{"flavorRef":"1"}}}""",
                ("autoscale", "policy") => "up",
                ("autoscale", "tenant") => tenant,
                ("recipe", "session") => of is "recipe session close" ? "n1-1-1.999999" : session,
                ("recipe", "key") when of is "recipe watch" => "register/x",
                ("recipe", "set") => "1,2",
                ("cloud", "kind") => "slow",
                ("names", "kind") => "register",
                ("fault", "skew") => "0s",
                // Use targets that do not exist, so that nothing breaks. A different error also shows the switch's effect.
                ("fault", _) => "n99",
                ("cluster-sharding", "region") => "request",
                ("cluster", "address") => "127.0.0.1:1",
                ("replicas", _) => "n19",
                _ => key,
            };
        }
    }

    [GeneratedRegex(@"[^ ]+-\d+-\d+\.\d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Session();

    [GeneratedRegex(@"-\S+( [^- ]\S*)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Pair();

    /// <summary>Matches names, numbers and times, which differ between runs.</summary>
    [GeneratedRegex(@"[0-9a-f-]{30,}|k?\d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Varying();
}
