using System.Text.Json.Nodes;
using ActorDist.Client;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>Sequential models of the recipes. The other recipe workloads add contention.</summary>
internal static class RecipeScripts
{
    private const int Steps = 16;
    private const int MostDeliveries = 2;

    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(40);

    public static Func<Script, Task>[] All => [CounterAsync, QueueAsync, BarrierAsync, GroupAsync, WorkQueueAsync, LockAsync, ElectionAsync, PermitsAsync];

    private static async Task CounterAsync(Script script)
    {
        var (recipe, value) = (new Recipe(script, "counter"), 0L);
        recipe.TrackField(() => $"{value}", "value");
        while (await script.NextAsync(Steps))
        {
            var (operation, number) = (script.Any("add", "add", "set"), script.Random.Next(-9, 99));
            value = operation is "add" ? value + number : number;
            script.Expect("the counter", value, (long?)(await recipe.DoAsync(operation, 200, new { number })).Json["number"]);
        }
    }

    private static async Task QueueAsync(Script script)
    {
        var (recipe, items) = (new Recipe(script, "queue"), new Queue<string>());
        recipe.Track(() => items, each => $"{each["value"]}", ["items"]);
        while (await script.NextAsync(Steps))
        {
            if (script.Random.Next(5) < 3)
            {
                items.Enqueue($"item {script.Step}");
                await recipe.DoAsync("put", 200, new { Value = items.Last() });
                continue;
            }

            var taken = await recipe.DoAsync("take", items.TryDequeue(out var first) ? 200 : 404);
            script.Expect("the taken item", first, taken.Text("value"));
            var names = await script.ListAsync($"v1/recipes/queue?prefix={script.Name}.", "names");
            script.Expect("the number of listed queues", Math.Min(items.Count, 1), names.Count);
        }
    }

    private static async Task BarrierAsync(Script script)
    {
        var (recipe, isUp) = (new Recipe(script, "barrier"), false);
        recipe.TrackField(() => isUp ? "true" : "false", "up");
        while (await script.NextAsync(Steps / 2))
        {
            var raises = script.Random.Next(2) == 0;
            await recipe.DoAsync(raises ? "set" : "lift", raises || isUp ? 200 : 404);
            isUp = raises;
            await recipe.DoAsync("wait", isUp ? 202 : 200, new { WaitMs = 20 });
        }
    }

    private static async Task GroupAsync(Script script)
    {
        var (recipe, members) = (new Recipe(script, "group"), new List<string>());
        recipe.Track(() => members, NameOf, ["members"], released: () => []);
        for (var session = await recipe.OpenAsync(); await script.NextAsync(Steps / 2);)
        {
            var (name, joins) = (script.Any("a", "b", "c"), script.Random.Next(3) > 0);
            await recipe.DoAsync(joins ? "join" : "leave", joins || members.Remove(name) ? 200 : 404, new { session, name });
            if (joins && !members.Contains(name, StringComparer.Ordinal))
                members.Add(name);
            await recipe.ExpectModelAsync();
        }
    }

    private static async Task WorkQueueAsync(Script script)
    {
        var (recipe, jobs) = (new Recipe(script, "work-queue"), new List<Job>());
        recipe.Track(
            () => jobs.Select(each => $"{each.Value} {each.State}"), each => $"{each["value"]} {each["state"]}", ["items"],
            released: () => jobs.Select(each => $"{each.Value} {(each with { Token = null }).State}"));
        for (var session = await recipe.OpenAsync(); await script.NextAsync(Steps);)
        {
            var job = jobs.Count < 2 ? null : script.Any<Job>(jobs);
            switch (job?.State)
            {
                case "ready":
                    job = jobs.First(each => each.State is "ready");
                    job.Token = (long?)(await recipe.DoAsync("take", 200, new { session })).Json["token"];
                    job.Deliveries++;
                    break;
                case "delivered":
                    var isDone = script.Random.Next(4) == 0 && jobs.Remove(job);
                    await recipe.DoAsync(isDone ? "ack" : "reject", 200, new { job.Token });
                    await recipe.DoAsync("ack", 412, new { job.Token });
                    job.Token = null;
                    break;
                case "dead":
                    jobs.Remove(job);
                    if (script.Random.Next(2) == 0)
                        await recipe.DoAsync("drop", 200, new { Number = job.Id });
                    else
                        jobs.Add(new Job(job.Value, (long?)(await recipe.DoAsync("requeue", 200, new { Number = job.Id })).Json["number"]));
                    break;
                default:
                    var value = $"job {script.Step}";
                    jobs.Add(new Job(value, (long?)(await recipe.DoAsync("put", 200, new { value, Limit = MostDeliveries })).Json["number"]));
                    break;
            }

            await recipe.ExpectModelAsync();
        }
    }

    /// <summary>
    /// Checks a lock against a model queue. It lists the contenders in request order, and the holder once per re-entrant acquisition.
    /// </summary>
    private static async Task LockAsync(Script script)
    {
        var (recipe, line) = (new Recipe(script, "lock"), new List<string>());
        recipe.Track(
            () => line.CountBy(each => each, StringComparer.Ordinal).Select(each => $"{each.Key} {each.Value}"),
            each => $"{each["name"]} {each["depth"]}", ["holders", "waiters"], released: () => []);
        for (var session = await recipe.OpenAsync(); await script.NextAsync(Steps);)
        {
            var name = script.Any("a", "b", "c", "d");
            var place = line.IndexOf(name);
            if (place < 0 || (place == 0 && script.Random.Next(3) == 0))
            {
                await recipe.DoAsync("acquire", place == 0 || line.Count == 0 ? 200 : 202, new { session, name, Reentrant = place == 0 });
                line.Insert(place == 0 ? 0 : line.Count, name);
            }
            else
            {
                if (place == 0)
                    await recipe.DoAsync("release", 412, new { session, name, Token = int.MaxValue });
                await recipe.DoAsync("release", 200, new { session, name });
                line.RemoveAt(place);
            }

            await recipe.ExpectModelAsync();
        }
    }

    /// <summary>
    /// Checks permits against a model queue. The holders are its longest prefix that fits the limit, so no waiter is overtaken. A writer
    /// takes all permits.
    /// </summary>
    private static async Task PermitsAsync(Script script)
    {
        const int Limit = 4;
        var kind = script.Any("semaphore", "rwlock");
        var (recipe, line) = (new Recipe(script, kind), new List<(string Name, int Permits)>());
        recipe.Track(() => line.Where((_, index) => Fits(index + 1)).Select(each => each.Name), NameOf, ["holders"], released: () => []);
        for (var session = await recipe.OpenAsync(); await script.NextAsync(Steps);)
        {
            if (line.Count >= script.Any(3, Limit))
            {
                var leaving = line[script.Any(0, 0, 1, 2)];
                line.Remove(leaving);
                await recipe.DoAsync("release", 200, new { session, leaving.Name });
            }
            else
            {
                var (name, permits) = ($"c{script.Step}", script.Any(1, kind is "rwlock" ? 1 : 2, Limit));
                line.Add((name, permits));
                object body = kind is "rwlock" ? new { session, name, Number = permits / Limit } : new { session, name, Number = permits, Limit };
                await recipe.DoAsync("acquire", Fits(line.Count) ? 200 : 202, body);
            }

            await recipe.ExpectModelAsync();
        }

        bool Fits(int count) => line.Take(count).Sum(each => each.Permits) <= Limit;
    }

    private static async Task ElectionAsync(Script script)
    {
        var (recipe, leader, next) = (new Recipe(script, "election"), "", "b");
        recipe.Track(() => [leader], NameOf, ["holders"], released: () => []);
        var session = await recipe.OpenAsync();
        await recipe.DoAsync("acquire", 200, new { session, Name = "a" });
        for (leader = "a"; await script.NextAsync(Steps / 4); (leader, next) = (next, leader))
        {
            await recipe.DoAsync("acquire", 202, new { session, Name = next });
            await recipe.DoAsync("proclaim", 200, new { session, Name = leader, Value = $"{script.Step}" });
            await recipe.DoAsync("proclaim", 404, new { session, Name = next, Value = "not the leader" });
            await recipe.ExpectAsync([$"{leader} {script.Step}"], each => $"{each["name"]} {each["value"]}", "holders");
            await recipe.DoAsync("release", 200, new { session, Name = leader });
        }
    }

    private static string NameOf(JsonNode member) => $"{member["name"]}";

    private sealed record Job(string Value, long? Id)
    {
        public int Deliveries { get; set; }

        public long? Token { get; set; }

        public string State => Token is not null ? "delivered" : Deliveries < MostDeliveries ? "ready" : "dead";
    }

    /// <summary>One recipe. The script ends as soon as its session may have expired.</summary>
    private sealed class Recipe(Script script, string kind)
    {
        private readonly string _path = $"v1/recipes/{kind}/{script.Name}.r";
        private TimeSpan _validUntil = TimeSpan.MaxValue;
        private Func<Task>? _expectModel;

        public void TrackField(Func<string> model, string field) =>
            script.Track(new TrackedObject($"the {kind}", model, async () => $"{(await script.GetAsync(_path)).Json["state"]?[field]}"));

        /// <summary>Sets the model of the state's lists. <paramref name="released"/> is the model after the session has ended.</summary>
        public void Track(
            Func<IEnumerable<string>> model, Func<JsonNode, string> describe, string[] lists, Func<IEnumerable<string>>? released = null)
        {
            _expectModel = () => ExpectAsync(model(), describe, lists);
            script.Track(new TrackedObject($"the {kind}", () => string.Join(", ", model()), ReadAsync)
            {
                Session = released is null ? null : (script.Now, Lease, () => string.Join(", ", released())),
            });

            async Task<string> ReadAsync() => string.Join(", ", Entries(await script.GetAsync(_path), lists).Select(describe));
        }

        public Task ExpectModelAsync() => _expectModel!();

        public Task<string> OpenAsync()
        {
            _validUntil = script.Now + Lease;
            return LeaseScript.OpenAsync(script, Lease);
        }

        public async Task<Reply> DoAsync(string operation, int status, object? body = null)
        {
            var reply = InTime(await script.PostAsync($"{_path}/{operation}", body));
            script.Expect($"the status of {kind} {operation}", status, reply.Status);
            return reply;
        }

        public async Task ExpectAsync(IEnumerable<string> expected, Func<JsonNode, string> describe, params string[] lists) =>
            script.ExpectAll($"the state of the {kind}", expected, Entries(InTime(await script.GetAsync(_path)), lists).Select(describe));

        private static IEnumerable<JsonNode> Entries(Reply reply, string[] lists) =>
            lists.SelectMany(list => reply.Json["state"]?[list]?.AsArray() ?? []).OfType<JsonNode>();

        private Reply InTime(Reply reply) => script.Now < _validUntil ? reply : throw new ScriptEndedException();
    }
}
