namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>A client holds a lock for several leases and then falls silent. A rival must get it only after the last lease, with a higher token.</summary>
internal static class LeaseScript
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan RivalLease = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);

    public static async Task RunAsync(Script script)
    {
        var (path, rival) = ($"v1/recipes/lock/{script.Name}/acquire", await OpenAsync(script, RivalLease));
        var validUntil = script.Now + Lease;
        var holder = await OpenAsync(script, Lease);
        var grant = await script.PostAsync(path, new { Session = holder });
        script.Require(grant.Status == 200 || script.Now >= validUntil, $"a free lock was not granted: {grant.Error}");
        var token = (long?)grant.Json["token"] ?? 0;
        var (restored, granted) = (new RestoredRecipe(script.Place, $"lock/{script.Name}"), script.Place.Run.Now);
        script.OnResume(point => restored.CheckKeptAsync(point, Lease));
        script.AfterRestore(_ => restored.CheckGrantAsync([holder, rival], token, session => new { session }));
        script.AtTheEnd(async () => (await script.GetAsync($"v1/recipes/lock/{script.Name}")).BodyText.Contains($"\"{holder}\"", StringComparison.Ordinal)
            ? $"the session {holder} still holds the lock, long after its last renewal"
            : null);
        for (var silentFrom = script.Now + (Lease * script.Random.Next(4)); grant.Status == 200 && await script.NextAsync(steps: 100, Interval);)
        {
            if (script.Now is var sent && sent < silentFrom)
            {
                var renewal = await script.SendAsync(HttpMethod.Post, "v1/recipes/sessions/renew", new { Sessions = (string[])[holder] }, isKeyed: false);
                if (renewal.Json["lost"]?.AsArray().Count == 0)
                    validUntil = sent + Lease;
                else
                    script.Require(script.Now >= validUntil, $"the session {holder} ended, although it is valid until {validUntil.TotalSeconds:0.000} s");
            }

            restored.Held(holder, granted, (long)validUntil.TotalNanoseconds);
            var attempt = await script.PostAsync(path, new { Session = rival, NoWait = true });
            if (attempt.Status == 409)
                continue;
            script.Require(attempt.Status == 410 || script.Now >= validUntil, $"a rival got the lock, although it is held until {validUntil.TotalSeconds:0.000} s");
            script.Require(attempt.Status == 410 || (long?)attempt.Json["token"] > (long?)grant.Json["token"], "the fencing token did not rise");
            token = Math.Max(token, (long?)attempt.Json["token"] ?? 0);
            return;
        }
    }

    public static async Task<string> OpenAsync(Script script, TimeSpan lease)
    {
        var opened = await script.SendAsync(HttpMethod.Post, "v1/recipes/sessions", new { LeaseMs = (long)lease.TotalMilliseconds }, isKeyed: false);
        script.Expect("the status of opening a session", 201, opened.Status);
        return opened.Text("session")!;
    }
}
