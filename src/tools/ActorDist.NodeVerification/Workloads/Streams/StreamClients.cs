using System.Globalization;
using System.Net.ServerSentEvents;
using System.Text.Json;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Streams;

namespace ActorDist.NodeVerification.Workloads.Streams;

/// <summary>
/// Watches cluster events, a CRDT and a recipe while writers change them and the watchers switch nodes. Events must arrive once and in
/// order, or be reported as a gap. States must advance to the newest.
/// </summary>
internal sealed class StreamClients : ISoakWorkload
{
    private const string Watch = "watch";
    private const string Set = "set";
    private const string Add = "add";
    private const string Type = "max-register";
    private const Reach Level = Reach.Majority;
    private const int Writers = 2;
    private const int WatchersOfEach = 2;
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestPoll = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);

    /// <summary>The history records at most one update per watcher in this interval, in nanoseconds.</summary>
    private static readonly long Moment = TimeSpan.FromMilliseconds(250).Ticks * 100;

    private readonly WorkloadPlace _place;
    private readonly RecipeEndpoint[] _recipes;
    private readonly NodeClient[] _objects;
    private readonly EventWatcher[] _events;
    private readonly (StateWatcher States, StreamWatcher Stream)[] _ofObject;
    private readonly StateWatcher[] _ofRecipe;
    private readonly long[] _answeredAt;
    private readonly Lock _lock = new();
    private readonly List<long> _set = [];
    private readonly List<long> _added = [];
    private IReadOnlyList<StreamPlace> _ends = [];
    private bool _hasEnded;
    private long _number;

    public StreamClients(WorkloadPlace place)
    {
        _place = place;
        _recipes = [.. place.Nodes.Select(node => new RecipeEndpoint(node))];
        _objects = [.. place.Nodes.Select(node => node.Client)];
        History = place.History(Writers + (3 * WatchersOfEach));
        _answeredAt = new long[History.Clients];
        _events = Each(0, (client, random) => new EventWatcher(NameOf(client), place.Nodes, place.Run, random, () => Heard(client)));
        _ofObject = Each(1, (client, random) =>
        {
            var states = new StateWatcher(NameOf(client), place.Run, () => Heard(client));
            return (states, new StreamWatcher(place.Nodes, $"v1/crdts/{Type}/{place.Prefix}/changes", random, item => Take(states, item))
            {
                Connecting = () => states.Reconnect(NewestSet()),
            });
        });
        _ofRecipe = Each(2, (client, _) => new StateWatcher(NameOf(client), place.Run, () => Heard(client)));
    }

    /// <inheritdoc/>
    public ClientHistory History { get; }

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Watch, Set, Add];

    private string Recipe => $"counter/{_place.Prefix}";

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(_place.EachAsync(Writers, Think, WriteAsync, stop), FollowAsync(stop));

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        _ends = await EndsAsync(cancellation);
        var (set, added) = (_set.Max(), _added.Max());
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var following = FollowAsync(end.Token);
        await Polling.UntilAsync(
            _ => Task.FromResult(
                _events.All(each => each.HasCome(_ends)) && _ofObject.All(each => each.States.Last >= set) && _ofRecipe.All(each => each.Last >= added)),
            WorkloadPlace.Convergence,
            Interval,
            cancellation);
        await end.CancelAsync();
        await following;
        // The checker orders incarnations by number, so it would take such a watcher to be ahead.
        foreach (var current in await EndsAsync(cancellation))
        {
            if (_events.Any(each => each.LastOf(current.Source).Start > current.Start))
                throw new HttpRequestException($"a watcher still follows a lost disk's events, and never received {current}");
        }

        _hasEnded = true;
    }

    /// <summary>Checks the restored values. The old watchers must then resume on the new cluster, and see its writes.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var sent = History.Operations.Where(each => each.Outcome != OperationOutcome.Failed && each.Call <= point.Ended)
            .ToLookup(each => each.Function, StringComparer.Ordinal);
        var count = (await new RestoredRecipe(_place, Recipe).ReadAsync()).GetProperty("value").GetInt64();
        var top = await _objects[0].CountAsync(Type, _place.Prefix, Level, CancellationToken.None) ?? 0;
        var violation = RestorePoint.Outside(Recipe, count, Kept(Add, point.Began).Count(), sent[Add].Count())
            ?? RestorePoint.Outside($"the {Type}", top, Top(Kept(Set, point.CrdtsUntil)), Top(sent[Set]));
        if (violation is not null)
            return violation;
        await WriteAsync(0, _place.Chance(0));
        await FinishAsync(CancellationToken.None);
        return this.Violation(_place.Checks);

        IEnumerable<ClientOperation> Kept(string function, long until) =>
            sent[function].Where(each => each.Outcome == OperationOutcome.Ok && each.Return < until);

        static long Top(IEnumerable<ClientOperation> writes) => writes.Max(each => (long?)each.Input) ?? 0;
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        if (!_hasEnded)
        {
            yield return Judgement.Undecided(
                "streams", UnknownReason.NotJudgeable, "Undecided: the watchers had no time to catch up.", new HistorySize(0, 0));
            yield break;
        }

        WatchedStream[] streams = [.. _events.Select(each => each.Stream)];
        yield return new EventStreamJudge().Judge(Happened(streams), streams);
        yield return new StateStreamJudge().Judge(_set, [.. _ofObject.Select(each => each.States.States)]) with { Property = "newest-object" };
        yield return new StateStreamJudge().Judge(_added, [.. _ofRecipe.Select(each => each.States)]) with { Property = "newest-recipe" };
    }

    /// <summary>
    /// Infers which events occurred. Numbers are consecutive, so the received events and each node's final count imply all those between.
    /// </summary>
    private List<StreamPlace> Happened(IEnumerable<WatchedStream> streams) =>
    [
        .. streams.SelectMany(stream => stream.Told).OfType<ToldEvent>().Select(told => told.Place)
            .Where(place => _ends.All(end => !string.Equals(end.Source, place.Source, StringComparison.Ordinal) || !place.IsAfter(end)))
            .Concat(_ends)
            .GroupBy(place => (place.Source, place.Start))
            .SelectMany(start => LongRange(start.Min(place => place.Number), start.Max(place => place.Number))
                .Select(number => new StreamPlace(start.Key.Source, start.Key.Start, number))),
    ];

    private static IEnumerable<long> LongRange(long first, long last)
    {
        for (var number = first; number <= last; number++)
            yield return number;
    }

    private T[] Each<T>(int kind, Func<int, Random, T> make) =>
        [.. Enumerable.Range(Writers + (kind * WatchersOfEach), WatchersOfEach).Select(client => make(client, _place.Chance(client)))];

    private static string NameOf(int client) => string.Create(CultureInfo.InvariantCulture, $"Watcher {client}");

    private Task FollowAsync(CancellationToken stop) => Task.WhenAll(
    [
        .. _events.Select(each => each.FollowAsync(stop)),
        .. _ofObject.Select(each => each.Stream.FollowAsync(stop)),
        .. _ofRecipe.Select((each, index) => PollAsync(each, new Random(unchecked((_place.Seed * 37) + index)), stop)),
    ]);

    /// <summary>Long-polls random nodes, passing the last version seen.</summary>
    private async Task PollAsync(StateWatcher watcher, Random random, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            if (await _recipes[random.Next(_recipes.Length)].NewerAsync(Recipe, watcher.Last, LongestPoll) is { } version)
                watcher.Take(version);
            else
                await Task.Delay(Interval, CancellationToken.None);
        }
    }

    private async Task WriteAsync(int client, ClientRandom random)
    {
        var number = Interlocked.Increment(ref _number);
        await History.DoAsync(client, Set, _place.Prefix, number, async () =>
        {
            var act = new CrdtAct(Set, Value: number.ToString(CultureInfo.InvariantCulture));
            var outcome = await random.NextOf(_objects).ChangeCrdtAsync(Type, _place.Prefix, act, Level, CancellationToken.None);
            Acknowledge(_set, outcome, number);
            return (outcome, number);
        });
        await History.DoAsync(client, Add, Recipe, 1L, async () =>
        {
            var (outcome, reply) = await random.NextOf(_recipes).DoAsync(Recipe, Add, new { Number = 1 });
            Acknowledge(_added, outcome, reply?.Version ?? 0);
            return (outcome, reply?.Version);
        });
    }

    private void Acknowledge(List<long> states, OperationOutcome outcome, long state)
    {
        if (outcome != OperationOutcome.Ok)
            return;
        lock (_lock)
            states.Add(state);
    }

    private long NewestSet()
    {
        lock (_lock)
            return _set.DefaultIfEmpty().Max();
    }

    private static void Take(StateWatcher states, SseItem<string> item)
    {
        var body = JsonSerializer.Deserialize<JsonElement>(item.Data);
        if (string.Equals(item.EventType, "behind", StringComparison.Ordinal))
            states.BeWarned(body.TryGetProperty("hasMajority", out var hasMajority) && hasMajority.GetBoolean());
        else
            states.Take(body.GetProperty("value").GetInt64());
    }

    private void Heard(int client)
    {
        var now = _place.Run.Now;
        if (now - _answeredAt[client] < Moment)
            return;
        _answeredAt[client] = now;
        History.End(client, History.Invoke(client, Watch, key: null, input: null), OperationOutcome.Ok, output: null);
    }

    /// <summary>Reads each node's latest event position.</summary>
    private async Task<IReadOnlyList<StreamPlace>> EndsAsync(CancellationToken cancellation)
    {
        IReadOnlyList<StreamPlace> ends = [];
        var isWhole = await Polling.UntilAsync(
            async token =>
            {
                ends = await _place.Nodes[0].Client.EventsAsync(token);
                // Compare with the current member count, because a fault may have added or removed a node.
                return ends.Count == (await _place.Nodes[0].Client.MembersAsync(token)).Members.Count;
            },
            WorkloadPlace.Convergence,
            Interval,
            cancellation);
        return isWhole ? ends : throw new HttpRequestException($"only {ends.Count} members reported their event counts");
    }
}
