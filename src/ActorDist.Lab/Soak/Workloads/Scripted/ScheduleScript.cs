namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>Two policies are scheduled for one moment, and one is then deleted or postponed. Only the other fires, once and not early.</summary>
internal static class ScheduleScript
{
    private const int Kept = 1;
    private const int Cancelled = 3;

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(10);

    public static async Task RunAsync(Script script)
    {
        var group = await ScriptedGroup.CreateAsync(script, "schedules");
        var at = DateTime.UtcNow.AddSeconds(script.Any(2, 4, 8));
        var created = await script.PostAsync($"{group.Path}/policies", new[] { Policy("kept", Kept, at), Policy("cancelled", Cancelled, at) });
        if (created.Status == 400 && !IsEarly())
            return;
        script.Expect("the status of scheduling policies", 201, created.Status);
        await (script.Any(true, false)
            ? group.DoAsync(HttpMethod.Delete, "/policies/cancelled", 204)
            : group.DoAsync(HttpMethod.Put, "/policies/cancelled", 204, Policy("cancelled", Cancelled, at.AddYears(500))));
        var (size, wasInTime) = (await group.SizeAsync(), IsEarly());
        script.Require(size == ScriptedGroup.Min || !wasInTime, "a scheduled policy fired early");
        script.AtTheEnd(async () =>
        {
            // The kept policy must fire, and the other may too if it was cancelled late. With a wrong clock, require only that each fires
            // at most once.
            int?[] allowed = !script.ClocksAgree ? [0, Kept, Cancelled, Kept + Cancelled] : wasInTime ? [Kept] : [Kept, Kept + Cancelled];
            var added = await group.SizeAsync() - ScriptedGroup.Min;
            if (!allowed.Contains(added))
                return $"the scheduled policies added {added} servers instead of {string.Join(" or ", allowed)}";
            await group.DeleteAsync();
            return null;
        });

        bool IsEarly() => script.ClocksAgree && DateTime.UtcNow < at - Margin;
    }

    private static object Policy(string name, int change, DateTime at) => new { name, change, Cooldown = 0, Type = "schedule", Args = new { at } };
}
