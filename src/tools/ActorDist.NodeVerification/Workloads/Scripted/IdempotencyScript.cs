namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>Old idempotency keys of one register come back. The same request gets its first answer, and another request gets 422.</summary>
internal static class IdempotencyScript
{
    /// <summary>Enough keyed writes for a register to move its oldest keys to separate idempotency records.</summary>
    private const int Writes = 16;

    public static async Task RunAsync(Script script)
    {
        var path = $"v1/registers/{script.Name}.sum/increment";
        List<(string Key, TimeSpan Sent, long Answered, string Answer)> past = [];
        RegisterScript.Track(script, () => past.Count == 0 ? [] : [$"{script.Name}.sum={past.Count}"]);
        script.AfterRestore(async point =>
        {
            var kept = past.Where(each => each.Answered < point.Began && point.Ended < (each.Sent + script.KeyLifetime).TotalNanoseconds);
            foreach (var (key, _, _, answer) in kept)
            {
                var reply = await script.SendAsync(HttpMethod.Post, path, new { Delta = 1 }, key);
                var isRetained = script.Place.Run.Now < point.Restored + script.KeyLifetime.TotalNanoseconds;
                if (isRetained && !answer.Equals(reply.BodyText, StringComparison.Ordinal))
                    return $"a resend of '{key}' got {reply.BodyText} instead of {answer}";
            }

            return null;
        });
        while (await script.NextAsync(Writes, TimeSpan.Zero))
        {
            var (key, sent) = ($"write {script.Step}", script.Now);
            var reply = await script.SendAsync(HttpMethod.Post, path, new { Delta = 1 }, key);
            script.Expect("the sum of the increments", script.Step, (int?)reply.Json["value"]);
            past.Add((key, sent, script.Place.Run.Now, reply.BodyText));
        }

        while (await script.NextAsync(Writes + 8))
        {
            var ((key, sent, _, answer), isSame) = (past[script.Random.Next(past.Count)], script.Any(true, false));
            var reply = await script.SendAsync(HttpMethod.Post, path, new { Delta = isSame ? 1 : 2 }, key);
            if (script.Now - sent > script.KeyLifetime)
                return;
            if (isSame)
                script.Expect($"the answer to a resend of '{key}'", answer, reply.BodyText);
            else
                script.Expect($"the status of another request with the key '{key}'", 422, reply.Status);
        }
    }
}
