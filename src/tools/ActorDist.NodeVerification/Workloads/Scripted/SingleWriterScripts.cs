using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>
/// CRDTs and quorum objects with one writer. Without concurrency, a model knows the exact value and which updates must be accepted.
/// </summary>
internal static class SingleWriterScripts
{
    private const int Steps = 8;

    /// <summary>Timestamps have milliseconds.</summary>
    private static readonly TimeSpan ClockMargin = TimeSpan.FromMilliseconds(10);

    public static Func<Script, Task>[] All =>
    [
        script => TextAsync(script, "text"), script => ObjectAsync(script, "lww"), RightsAsync,
        script => TextAsync(script, "op-text"), script => ObjectAsync(script, "plain"), PreconditionsAsync, PrimariesAsync,
    ];

    private static async Task TextAsync(Script script, string type)
    {
        var (crdt, text) = (new Crdt(script, type), "");
        crdt.Track(() => text);
        while (await script.NextAsync(Steps))
        {
            var index = script.Random.Next(text.Length + 1);
            var delete = script.Random.Next(Math.Min(2, text.Length - index) + 1);
            // An op-text edit cannot both delete and insert.
            var insert = type is "op-text" && delete > 0 ? "" : $"{script.Step}é{(char)('a' + script.Step)}";
            await crdt.AcceptAsync(new { Act = "edit", index, delete, insert });
            text = text.Remove(index, delete).Insert(index, insert);
            script.Expect($"the {type}", text, await crdt.ReadAsync());
        }
    }

    private static async Task RightsAsync(Script script)
    {
        var (crdt, rights) = (new Crdt(script, "bounded-counter"), 30);
        int? value = null;
        var tracked = crdt.Track(() => $"{value}");
        await crdt.AcceptAsync(new { Act = "inc", By = rights });
        (value, var granted, var spent) = (rights, script.Place.Run.Now, long.MaxValue);
        while (await script.NextAsync(Steps / 2))
        {
            var by = script.Any(script.Random.Next(1, 8), rights + 1);
            var to = script.Any<string?>([null, .. script.Replicas.Where(node => node != crdt.Node).Select(node => node.Name)]);
            // A restarted node may reject this until it has reclaimed its rights.
            if (!(await crdt.UpdateAsync(new { Act = to is null ? "dec" : "transfer", by, to })).IsDone)
                continue;
            script.Require(by <= rights, $"{crdt.Node.Name} used {by} rights, but had only {rights}");
            rights -= by;
            value -= to is null ? by : 0;
        }

        script.AtTheEnd(async () =>
        {
            spent = Math.Min(spent, script.Place.Run.Now);
            tracked.BeginStep(script.Place.Run.Now);
            var reply = await crdt.UpdateAsync(new { Act = "dec", By = rights });
            value -= reply.IsDone ? rights : 0;
            tracked.EndStep(script.Place.Run.Now);
            return reply.IsDone ? null : $"{crdt.Node.Name} cannot use its {rights} rights: {reply.Error}";
        });
        script.AfterRestore(async point => granted < tracked.KeptUntil(point) && point.Ended < spent
            ? await WorkloadPlace.EventuallyAsync(() => crdt.SpendRestoredAsync(rights))
            : null);
    }

    /// <summary>
    /// Checks that updates are accepted if their preconditions hold. The concurrent workloads cannot, because they must tolerate
    /// rejections.
    /// </summary>
    private static async Task PreconditionsAsync(Script script)
    {
        await new Crdt(script, "2p-set").PlayAsync(
            (new { Act = "add", Element = "a" }, "a"),
            (new { Act = "add", Element = "b" }, "a b"),
            (new { Act = "remove", Element = "a" }, "b"));
        await new Crdt(script, "2p2p-graph").PlayAsync(
            (new { Act = "add", Element = "a" }, "a"),
            (new { Act = "add", Element = "b" }, "a b"),
            (new { Act = "edge", From = "a", To = "b" }, "a b a->b"),
            (new { Act = "remove", From = "a", To = "b" }, "a b"),
            (new { Act = "remove", Element = "a" }, "b"));
    }

    private static async Task ObjectAsync(Script script, string bucket)
    {
        var path = $"v1/quorum/{bucket}/{script.Name}?sloppy=false&timeout=2s";
        int? value = null;
        script.Track(new TrackedObject($"the object in {bucket}", () => $"{value}", async () => ValueOf(await script.GetAsync(path)))
        {
            KeptUntil = point => point.ObjectsUntil,
        });
        for (string? context = null; await script.NextAsync(Steps / 2); await Task.Delay(ClockMargin, CancellationToken.None))
        {
            (value, var sent) = (context is not null && script.Random.Next(3) == 0 ? (int?)null : script.Step, script.Now);
            var write = await script.OnceAsync(script.Any(script.Replicas), value is null ? HttpMethod.Delete : HttpMethod.Put, path, value, context);
            script.Require(write.IsDone, $"a write to {bucket} was rejected: {write.Error}");
            var isSlow = (script.Now - sent).TotalSeconds >= Exemption.ForwardTimeout;
            if ((isSlow && script.Place.Faults.Waives(Exemption.ResentPut)) || (bucket is "lww" && !script.ClocksAgree))
                return;
            var read = await script.OnceAsync(script.Any(script.Replicas), HttpMethod.Get, path);
            script.Expect($"the object in {bucket}", $"{value}", ValueOf(read));
            context = read.Headers.GetValueOrDefault(Script.ContextHeader);
        }

        static string ValueOf(Reply read) => read.Status == 404 ? "" : read.BodyText;
    }

    /// <summary>
    /// Checks that a fallback counts toward neither pw nor pr. It uses n = 2, so that even three replicas leave one as a fallback.
    /// </summary>
    private static async Task PrimariesAsync(Script script)
    {
        var place = script.Place;
        List<TrackedObject> objects = [];
        script.AfterRestore(point => objects.FirstViolationAsync(each => each.CompareAsync(place, point)));
        while (await script.NextAsync(Steps * 3))
        {
            var (key, began, value) = ($"siblings/{script.Name}.{script.Step}", place.Run.Now, "");
            var path = $"v1/quorum/{key}?n=2&sloppy=on&timeout=1s";
            var stored = place.Disks?.WatchPrimaries(key, 2);
            string[] holders = [];
            objects.Add(new TrackedObject(key, () => value, () => ReadAsync($"{path}&r=2&pr=2"))
            {
                Lag = WorkloadPlace.Convergence,
                KeptUntil = point => KeptUntil(place, point, began, holders),
            });
            objects[^1].BeginStep(began);
            var write = await script.OnceAsync(script.Any(script.Replicas), HttpMethod.Put, $"{path}&pw=2", script.Step);
            script.Require(write.IsDone, $"a write with pw=2 was rejected: {write.Error}");
            (value, holders) = ("present", stored?.Invoke() ?? ReportedPrimaries(write));
            objects[^1].EndStep(place.Run.Now);
            script.Require(holders.Length >= 2, $"a write with pw=2 is only on these primaries: [{string.Join(", ", holders)}]");
            var read = await script.OnceAsync(script.Any(script.Replicas), HttpMethod.Get, $"{path}&r=1&pr=1");
            script.Require(read.Status is 200 or 300, $"a read with pr=1 missed a write to both primaries: {read.Error}");
        }

        async Task<string> ReadAsync(string path) => (await script.GetAsync(path)).Status is 200 or 300 ? "present" : "";
    }

    /// <summary>For real nodes, whose disks cannot be read. A fallback appears as "n3=stored for n1".</summary>
    private static string[] ReportedPrimaries(Reply write) => Array.FindAll(
        write.Headers.GetValueOrDefault("Quorum-Replicas", "").Split(','), answer => answer.EndsWith("=stored", StringComparison.Ordinal));

    /// <summary>A write is certain to be restored only if the backup includes a disk that stored it.</summary>
    private static long? KeptUntil(WorkloadPlace place, RestorePoint point, long written, params string[] holders) =>
        holders.Except(point.Missing, StringComparer.Ordinal).Any() && place.Faults.IsStable(written, point.Began) ? point.Began : null;

    /// <summary>One CRDT, used locally on one replica.</summary>
    private sealed class Crdt(Script script, string type)
    {
        private readonly string _path = $"v1/crdts/{type}/{script.Name}.{type}";

        public NodeProcess Node { get; } = script.Any(script.Replicas);

        public TrackedObject Track(Func<string> model)
        {
            var (began, path) = (script.Place.Run.Now, $"{_path}?r=local");
            var tracked = new TrackedObject($"the {type}", model, async () => Describe((await script.GetAsync(path)).Json["value"]))
            {
                Lag = WorkloadPlace.Convergence,
                KeptUntil = point => KeptUntil(script.Place, point, began, Node.Name),
            };
            script.Track(tracked);
            return tracked;
        }

        /// <summary>Applies each update, and expects its value afterwards.</summary>
        public async Task PlayAsync(params (object Update, string Value)[] steps)
        {
            var value = "";
            Track(() => value);
            for (var (next, last) = (0, script.Step + steps.Length); await script.NextAsync(last, TimeSpan.Zero); next++)
            {
                await AcceptAsync(steps[next].Update);
                value = steps[next].Value;
                script.Expect($"the {type}", value, await ReadAsync());
            }
        }

        /// <summary>Returns the problem, or null.</summary>
        public async Task<string?> SpendRestoredAsync(int rights)
        {
            var (at, body) = (new Uri(Node.Spec.Http, $"{_path}?w=local"), NodeHttp.Json(new { Act = "dec", By = rights }));
            var reply = await NodeHttp.SendAsync(HttpMethod.Post, at, body, WorkloadPlace.Convergence, CancellationToken.None);
            return reply.IsDone ? null : $"{Node.Name} cannot use its {rights} restored rights: {reply.Error}";
        }

        public Task<Reply> UpdateAsync(object update) => script.OnceAsync(Node, HttpMethod.Post, $"{_path}?w=local", update);

        public async Task AcceptAsync(object update)
        {
            var reply = await UpdateAsync(update);
            script.Require(reply.IsDone, $"{Node.Name} rejected a valid update of a {type}: {reply.Error}");
        }

        public async Task<string> ReadAsync() => Describe((await script.OnceAsync(Node, HttpMethod.Get, $"{_path}?r=local")).Json["value"]);

        private static string Describe(JsonNode? value) => value switch
        {
            JsonObject graph => $"{Describe(graph["vertices"])} {Describe(graph["edges"])}".TrimEnd(),
            JsonArray elements => string.Join(' ', elements.Select(Describe).Order(StringComparer.Ordinal)),
            _ => $"{value}",
        };
    }
}
