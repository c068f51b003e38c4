using ActorDist.Client;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>Increments, deletions and re-creation of registers, seen through listings, watches and stale reads.</summary>
internal static class RegisterScript
{
    public static async Task RunAsync(Script script)
    {
        SortedDictionary<string, (long Value, long Version)> live = new(StringComparer.Ordinal);
        List<(string Key, long Value, long Version)> past = [];
        Track(script, () => live.Select(each => $"{each.Key}={each.Value.Value}"));
        while (await script.NextAsync(steps: 40))
        {
            var key = $"{script.Name}.{script.Random.Next(4)}";
            var (path, before) = ($"v1/registers/{key}", live.GetValueOrDefault(key));
            switch (script.Random.Next(6))
            {
                case 0:
                    var removal = live.Remove(key) ? Watch(script, path, before.Version) : null;
                    script.Expect($"the status of deleting {key}", removal is null ? 404 : 204, (await script.SendAsync(HttpMethod.Delete, path)).Status);
                    if (removal is not null)
                        script.Expect($"the watched version of the deleted {key}", "0", (await removal()).Text("version"));
                    break;
                case 1:
                    var listed = await script.ListAsync($"v1/registers?prefix={script.Name}.", "registers");
                    script.ExpectAll(
                        "the listing",
                        live.Select(each => $"{each.Key}={each.Value.Value}@{each.Value.Version}"),
                        listed.Select(each => $"{each["key"]}={each["value"]}@{each["version"]}"));
                    break;
                case 2:
                    var stale = await script.GetAsync($"{path}?read=stale");
                    script.Require(
                        stale.Status == 404 || past.Exists(each => (each.Key, $"{each.Value}") == (key, stale.BodyText)),
                        $"a stale read of {key} returned {stale.BodyText}, which it never held");
                    break;
                default:
                    var watch = Watch(script, path, before.Version);
                    var sum = await script.PostAsync($"{path}/increment", new { Delta = script.Step });
                    script.Expect($"{key} after an increment", before.Value + script.Step, (long?)sum.Json["value"]);
                    var now = live[key] = (Value: before.Value + script.Step, Version: (long)sum.Json["version"]!);
                    script.Require(!past.Exists(each => key.Equals(each.Key, StringComparison.Ordinal) && each.Version >= now.Version), $"{key} went back to version {now.Version}");
                    past.Add((key, now.Value, now.Version));
                    var seen = await watch();
                    script.Expect($"the watched state of {key}", $"{now.Value}@{now.Version}", $"{seen.Text("value")}@{seen.Text("version")}");
                    break;
            }
        }
    }

    /// <summary>Tracks all registers of a script. The model lists them as <c>key=value</c>.</summary>
    public static void Track(Script script, Func<IEnumerable<string>> model) => script.Track(new TrackedObject(
        "the listing",
        () => string.Join(", ", model().Order(StringComparer.Ordinal)),
        async () => string.Join(", ", (await script.ListAsync($"v1/registers?prefix={script.Name}.", "registers"))
            .Select(each => $"{each["key"]}={each["value"]}"))));

    /// <summary>Starts a watch. Call the result after the change: a watch that a fault interrupted must then see it at once.</summary>
    private static Func<Task<Reply>> Watch(Script script, string path, long after)
    {
        var url = $"{path}/watch?after={after}&waitMs=1000";
        var first = script.PollAsync(url);
        return async () => await first is { Status: 200 } woken ? woken : await script.GetAsync(url);
    }
}
