using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>
/// One run of a test on a cluster that is up: it tries the routes, injects one fault after another, and reads the writes again after each.
/// It ends at the first violation, so the fault before it is the likely cause.
/// </summary>
internal sealed class TestRun : IDisposable
{
    /// <summary>How many of the last writes before each fault are sent again at the end.</summary>
    private const int ResentPerFault = 4;

    private const int MaxAudits = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(180);

    /// <summary>A projection may need this long to catch up after a failover.</summary>
    private static readonly TimeSpan LagTime = TimeSpan.FromSeconds(30);

    private readonly IBreakableCluster _cluster;
    private readonly TestSettings _settings;
    private readonly CancellationToken _cancellation;
    private readonly CheckClient _client;
    private readonly TestLog _log;
    private readonly DoctorVisits _doctor;
    private readonly List<int> _injected = [];
    private readonly HashSet<FaultKind> _proven = [];
    private double _auditedAt;

    public TestRun(
        IBreakableCluster cluster, TestSettings settings, Random random, Action<RunEvent> progress, CancellationToken cancellation)
    {
        _cluster = cluster;
        _settings = settings;
        _cancellation = cancellation;
        _client = new CheckClient(new CheckDefinition(settings.Check), random)
        {
            Timeout = settings.Timeout,
            SerialHeader = cluster.FollowHeader,
        };
        _log = new TestLog(_client, progress);
        _doctor = new DoctorVisits(cluster, cancellation);
    }

    /// <summary>Changes the build of a node that has ended. If it is set, the test is a rolling upgrade and a rollback.</summary>
    public Action<string, BuildAge>? SetBuild { get; init; }

    public async Task<TestResult> RunAsync()
    {
        TestResult result;
        try
        {
            result = new TestResult(Verdict.Held, await TestAsync());
        }
        catch (TestEndedException e)
        {
            // The write whose attempts did the most work twice is the likeliest to have been applied twice.
            var violation = e.Violation?.Suspects.MaxBy(suspect => _cluster.RepeatedMessagesOf(suspect.Write!.Attempts)) ?? e.Violation;
            result = new TestResult(violation is null ? Verdict.Unknown : Verdict.Violated, e.Message)
            {
                Kind = violation?.Kind,
                Story = StoryOf(violation),
                Details = e.Details,
                Attempts = [.. violation?.Write?.Attempts ?? [], .. violation?.OtherWrite?.Attempts ?? []],
            };
        }

        return result with
        {
            Events = _log.Events,
            Faults = _log.Faults,
            Injected = _injected,
            Counts = CallSummary.CountsOf(_client.History),
            Calls = CallSummary.MarksOf(_client.History),
        };
    }

    public void Dispose() => _client.Dispose();

    /// <summary>If no call shows what went wrong, the story is what has happened since the last good check.</summary>
    private IReadOnlyList<RunEvent> StoryOf(Violation? violation) => violation is { Steps.Count: > 0 }
        ? Story.Tell(violation, _log.Events)
        : _log.Events[(_log.Events.FindLastIndex(each => each.What is "check" or "routes") + 1)..];

    private async Task<string> TestAsync()
    {
        if (await new RouteTrial(_client, _cancellation).RunAsync([.. _cluster.Spec.TrafficNodes()]) is { } failure)
            throw await ExplainAsync(failure);

        _log.Add("routes", $"the write and the read work through {string.Join(", ", _client.Nodes.Select(node => node.Name))}");
        var faults = PlanFaults();
        await using (var load = new TestLoad(_client, _settings.Rate))
        {
            await RecoverAsync(load, "without a fault");
            if (SetBuild is null)
                await InjectAsync(faults, load);
            else
                await UpgradeAsync(faults, load);

            _log.Add("doctor", "watching for problems");
            await _doctor.RequireRecoveryAsync();
            await load.DrainAsync();
        }

        await AuditAsync(_client.History.Keys, "at the end");
        if (_settings.Check.Retry && _client.Definition.HasIdentity)
            await ResendAsync();
        return Conclude(faults);
    }

    private async Task<TestEndedException> ExplainAsync(RouteFailure failure)
    {
        var diagnosis = await _doctor.ExplainAsync(failure.Reason, failure.Answer);
        if (diagnosis.Violation is not null)
            return diagnosis;
        return await new SilentKeyCheck(_client).RunAsync(failure.Answer) ?? diagnosis;
    }

    private List<PlannedFault> PlanFaults()
    {
        var named = FaultSchedule.Parse(_settings.Check.Faults);
        var obstacles = (named ?? FaultSchedule.Default)
            .ToDictionary(kind => kind, kind => FaultSchedule.ObstacleTo(kind, _cluster.Members.Count, _cluster.Dependencies.Count));
        if (named?.Where(kind => obstacles[kind] is not null).ToList() is [var unfit, ..])
            throw new TestEndedException($"The fault {FaultSchedule.NameOf(unfit)} cannot be injected, because {obstacles[unfit]}.");
        if (_settings.Check.Available && (named?.Contains(FaultKind.Partition) is false || _cluster.Members.Count < 3))
            throw new TestEndedException("--available is checked during the fault partition, which it requires, with three members.");
        if (named is null && SetBuild is not null)
            return [];

        foreach (var (kind, obstacle) in obstacles.Where(each => each.Value is not null))
            _log.Add("skipped", $"the fault {FaultSchedule.NameOf(kind)}, because {obstacle}");

        var kinds = obstacles.Where(each => each.Value is null).Select(each => each.Key).ToList();
        var nodes = _cluster.Nodes.Select(node => node.Name).ToList();
        var all = FaultSchedule.Draw(_settings.Seed, kinds, _settings.Rounds, nodes, _cluster.Members);
        if (_settings.Only?.Where(number => number > all.Count).ToList() is [var missing, ..])
            throw new TestEndedException($"--only names fault {missing}, but this test has {all.Count} faults.");
        return [.. all.Where(fault => _settings.Only?.Contains(fault.Number) is not false)];
    }

    private async Task InjectAsync(List<PlannedFault> faults, TestLoad load)
    {
        var injector = new FaultInjector(_cluster, _client, load, _log, _cancellation);
        foreach (var fault in faults)
        {
            _injected.Add(fault.Number);
            var record = await injector.InjectAsync(fault);
            _log.Faults.Add(record);
            if (record.Evidence.Count > 0)
                _proven.Add(fault.Kind);
            await RecoverAsync(load, $"after fault {_injected.Count} of {faults.Count}");
        }
    }

    /// <summary>Any faults strike while both builds run. Each direction ends with a read of all keys, to replay their events.</summary>
    private async Task UpgradeAsync(List<PlannedFault> faults, TestLoad load)
    {
        foreach (var age in (BuildAge[])[BuildAge.New, BuildAge.Old])
        {
            var build = $"the {age} build".ToLowerInvariant();
            foreach (var (index, node) in _cluster.Nodes.Select(node => node.Name).Index())
            {
                var from = _log.Now;
                _log.Fault($"{node} was stopped, to start with {build}");
                await _cluster.StopAsync(node);
                SetBuild!(node, age);
                await RecoverAsync(load, $"with {build} on {node}");
                _log.Faults.Add(new RunFault($"{node} gets {build}", from, _log.Now, [$"{node} is Up again"], NotMade: null));
                await _doctor.RequireNoneAsync($"with {build} on {node}");
                if (index == 0 && age == BuildAge.New)
                    await InjectAsync(faults, load);
                if (index == 0 && age == BuildAge.New && faults.Count > 0)
                    await _doctor.RequireRecoveryAsync();
            }

            await AuditAsync(_client.History.Keys, $"with {build} on all nodes");
        }
    }

    /// <summary>The next fault tests nothing unless the cluster is whole, and takes writes again.</summary>
    private async Task RecoverAsync(TestLoad load, string when)
    {
        await RequireWholeAsync(when);
        var since = _auditedAt;
        await AuditAsync([.. _client.History.Keys.Where(key => key.HasChangedSince(since))], when);

        CheckStep? failed = null;
        if (!await Polling.UntilAsync(_ => TakesWritesAsync(), WriteTimeout, PollInterval, _cancellation))
            throw await _doctor.ExplainAsync($"Writes still fail {when}.", failed!.Answer);

        async Task<bool> TakesWritesAsync()
        {
            var steps = await Task.WhenAll(await load.BurstAsync(CheckHistory.ActiveKeys, TimeSpan.FromMilliseconds(1)));
            failed = Array.Find(steps, step => step.Write.Acknowledgement is null);
            return failed is null;
        }
    }

    private async Task RequireWholeAsync(string when)
    {
        var wasBroken = await _cluster.StartEndedAsync();
        if (wasBroken)
            _log.Repair("the stopped nodes were started again");

        if (await new ClusterRecovery(_cluster, _cancellation).WaitAsync() is { } obstacle)
            throw await _doctor.ExplainAsync($"The cluster did not recover {when}: {obstacle}.", answer: null);
        if (wasBroken)
            _log.Add("cluster", "all nodes are Up again");
    }

    /// <summary>A node that ends during the reads may take data with it, so the audit then begins again.</summary>
    private async Task AuditAsync(IReadOnlyList<CheckedKey> keys, string when, int attempts = MaxAudits)
    {
        _auditedAt = _client.Now;
        var auditing = new CheckAudit(_client) { LagTime = LagTime }.RunAsync(keys, _client.Nodes, _cancellation);
        var hasRestarted = false;
        while (!auditing.IsCompleted)
        {
            await Task.WhenAny(auditing, Task.Delay(PollInterval, CancellationToken.None));
            hasRestarted |= await _cluster.StartEndedAsync();
        }

        var result = await auditing;
        if (hasRestarted && result.Violation is null)
        {
            if (attempts == 1)
                throw await _doctor.ExplainAsync($"Nodes keep ending by themselves {when}.", result.Failure);

            _log.Fault("a node ended by itself, and was started again");
            await RequireWholeAsync(when);
            await AuditAsync(keys, when, attempts - 1);
            return;
        }

        if (result.Violation is { } violation)
            throw new TestEndedException(violation);
        if (result.UnreadKeys > 0)
            throw await _doctor.ExplainAsync($"{result.UnreadKeys} of {keys.Count} keys could not be read {when}.", result.Failure);

        _log.Add("check", $"{keys.Count} {(keys.Count == 1 ? "key is" : "keys are")} right on every node {when}");
    }

    /// <summary>
    /// A client that missed its reply retries long after the write, when another node may own the entity. It comes after the last audit,
    /// because it would restore a write that was lost.
    /// </summary>
    private async Task ResendAsync()
    {
        var writes = _client.History.Keys.SelectMany(key => key.Writes, (key, write) => (Key: key, Write: write))
            .Where(each => each.Write.Acknowledgement is not null)
            .OrderBy(each => each.Write.From)
            .ToList();
        var chosen = _log.Faults.Select(fault => fault.From).Append(_client.Now)
            .SelectMany(time => writes.Where(each => each.Write.From < time).TakeLast(ResentPerFault))
            .Distinct()
            .ToList();
        _log.Add("clients", $"send {chosen.Count} acknowledged writes again, as if their replies had been lost");
        var nodes = _client.Nodes;
        var answers = await Task.WhenAll(chosen.Select((each, turn) => _client.WriteAsync(each.Write, nodes[turn % nodes.Count])));
        await AuditAsync([.. chosen.Select(each => each.Key).Distinct()], "after the repeated writes");
        if (!Array.Exists(answers, answer => answer is { IsTransient: false }))
            throw await _doctor.ExplainAsync("Every write that was sent again failed, so no retry was tested.", answers[0]);
    }

    /// <summary>A random fault may be too short to have an effect, so one of each kind is enough.</summary>
    private string Conclude(List<PlannedFault> faults)
    {
        if (faults.Find(fault => !_proven.Contains(fault.Kind)) is { } idle)
            throw new TestEndedException($"The fault {FaultSchedule.NameOf(idle.Kind)} dropped and delayed nothing, so it was not tested.");

        var acknowledged = CallSummary.CountsOf(_client.History)["acknowledged"];
        var upgrade = SetBuild is null ? "" : "an upgrade, a rollback and ";
        var nodes = _client.Nodes.Count == _cluster.Nodes.Count ? "every node" : string.Join(", ", _client.Nodes.Select(node => node.Name));
        return $"{_client.Definition.Model.Claim} {acknowledged} acknowledged writes were read again through {nodes} after "
            + $"{upgrade}{faults.Count} {(faults.Count == 1 ? "fault" : "faults")}, and the doctor found no problem.";
    }
}

internal enum BuildAge
{
    Old,
    New,
}
