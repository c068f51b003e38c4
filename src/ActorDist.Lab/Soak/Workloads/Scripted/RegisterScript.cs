namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>Increments, deletions and re-creation of registers, seen through listings, watches and stale reads.</summary>
internal static class RegisterScript
{
    public static async Task RunAsync(Script script)
    {
        SortedDictionary<string, (long Value, long Version)> live = new(StringComparer.Ordinal);
        List<(string Key, long Value, long Version)> past = [];
        while (await script.NextAsync(steps: 40))
        {
            var key = $"{script.Name}.{script.Random.Next(4)}";
            var (path, before) = ($"v1/registers/{key}", live.GetValueOrDefault(key));
            switch (script.Random.Next(6))
            {
                case 0:
                    script.Expect($"the status of deleting {key}", live.Remove(key) ? 204 : 404, (await script.SendAsync(HttpMethod.Delete, path)).Status);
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
                    var watch = script.PollAsync($"{path}/watch?after={before.Version}&waitMs=1000");
                    var sum = await script.PostAsync($"{path}/increment", new { Delta = script.Step });
                    script.Expect($"{key} after an increment", before.Value + script.Step, (long?)sum.Json["value"]);
                    var now = live[key] = (Value: before.Value + script.Step, Version: (long)sum.Json["version"]!);
                    script.Require(!past.Exists(each => key.Equals(each.Key, StringComparison.Ordinal) && each.Version >= now.Version), $"{key} went back to version {now.Version}");
                    past.Add((key, now.Value, now.Version));
                    // A watch that a fault interrupted must see the change when it resumes.
                    var seen = await watch is { Status: 200 } woken ? woken : await script.GetAsync($"{path}/watch?after={before.Version}&waitMs=10000");
                    script.Expect($"the watched state of {key}", $"{now.Value}@{now.Version}", $"{seen.Text("value")}@{seen.Text("version")}");
                    break;
            }
        }
    }
}
