using ActorDist.Client;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Soak.Workloads.Scripted;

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
        await crdt.AcceptAsync(new { Act = "inc", By = rights });
        while (await script.NextAsync(Steps / 2))
        {
            var by = script.Any(script.Random.Next(1, 8), rights + 1);
            var to = script.Any<string?>([null, .. script.Replicas.Where(node => node != crdt.Node).Select(node => node.Name)]);
            // A restarted node may reject this until it has reclaimed its rights.
            if (!(await crdt.UpdateAsync(new { Act = to is null ? "dec" : "transfer", by, to })).IsDone)
                continue;
            script.Require(by <= rights, $"{crdt.Node.Name} used {by} rights, but had only {rights}");
            rights -= by;
        }

        script.AtTheEnd(async () => await crdt.UpdateAsync(new { Act = "dec", By = rights }) is { IsDone: false } reply
            ? $"{crdt.Node.Name} cannot use its {rights} rights: {reply.Error}"
            : null);
    }

    /// <summary>
    /// Checks that updates are accepted if their preconditions hold. The concurrent workloads cannot, because they must tolerate
    /// rejections.
    /// </summary>
    private static async Task PreconditionsAsync(Script script)
    {
        var (set, graph) = (new Crdt(script, "2p-set"), new Crdt(script, "2p2p-graph"));
        await set.AcceptAsync(new { Act = "add", Element = "a" });
        await set.AcceptAsync(new { Act = "remove", Element = "a" });
        await graph.AcceptAsync(new { Act = "add", Element = "a" });
        await graph.AcceptAsync(new { Act = "add", Element = "b" });
        await graph.AcceptAsync(new { Act = "edge", From = "a", To = "b" });
        await graph.AcceptAsync(new { Act = "remove", From = "a", To = "b" });
        await graph.AcceptAsync(new { Act = "remove", Element = "a" });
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
        while (await script.NextAsync(Steps * 3))
        {
            var path = $"v1/quorum/siblings/{script.Name}.{script.Step}?n=2&timeout=1s";
            var write = await script.OnceAsync(script.Any(script.Replicas), HttpMethod.Put, $"{path}&pw=2", script.Step);
            script.Require(write.IsDone, $"a write with pw=2 was rejected: {write.Error}");
            // A fallback appears as "n3=stored for n1".
            var answers = write.Headers.GetValueOrDefault("Quorum-Replicas") ?? "";
            script.Require(
                answers.Split(',').Count(answer => answer.EndsWith("=stored", StringComparison.Ordinal)) >= 2,
                $"a write with pw=2 was acknowledged after these answers: {answers}");
            var read = await script.OnceAsync(script.Any(script.Replicas), HttpMethod.Get, $"{path}&r=1&pr=1");
            script.Require(read.Status is 200 or 300, $"a read with pr=1 missed a write to both primaries: {read.Error}");
        }
    }

    /// <summary>One CRDT, used locally on one replica.</summary>
    private sealed class Crdt(Script script, string type)
    {
        private readonly string _path = $"v1/crdts/{type}/{script.Name}.{type}";

        public NodeProcess Node { get; } = script.Any(script.Replicas);

        /// <summary>A local update is certain to be restored only if the backup includes the disk that stored it.</summary>
        public void Track(Func<string> model)
        {
            var began = script.Place.Run.Now;
            var path = $"{_path}?r=local";
            script.Track(new TrackedObject($"the {type}", model, async () => (await script.GetAsync(path)).Text("value") ?? "")
            {
                Lag = WorkloadPlace.Convergence,
                KeptUntil = point =>
                    !point.Missing.Contains(Node.Name, StringComparer.Ordinal) && script.Place.Faults.IsStable(began, point.Began)
                        ? point.Began
                        : null,
            });
        }

        public Task<Reply> UpdateAsync(object update) => script.OnceAsync(Node, HttpMethod.Post, $"{_path}?w=local", update);

        public async Task AcceptAsync(object update)
        {
            var reply = await UpdateAsync(update);
            script.Require(reply.IsDone, $"{Node.Name} rejected a valid update of a {type}: {reply.Error}");
        }

        public async Task<string?> ReadAsync() => (await script.OnceAsync(Node, HttpMethod.Get, $"{_path}?r=local")).Text("value");
    }
}
