namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>
/// Checks transactions' conditions, branches and steps against a sequential model. The other transaction workloads cover contention.
/// </summary>
internal sealed class TransactionScript(Script script)
{
    private readonly string[] _keys = [$"{script.Name}.a", $"{script.Name}.b"];
    private readonly Dictionary<string, long> _values = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _versions = new(StringComparer.Ordinal);

    public async Task RunAsync()
    {
        RegisterScript.Track(script, () => _values.Select(each => $"{each.Key}={each.Value}"));
        while (await script.NextAsync(steps: 20))
        {
            var conditions = Enumerable.Range(0, script.Any(1, 1, 2)).Select(_ => DrawCondition(script.Any(_keys))).ToList();
            var (success, failure, holds) = (DrawBranch(), DrawBranch(), conditions.TrueForAll(each => each.Holds));
            var reply = await script.PostAsync(
                "v1/transactions", new { Compare = conditions.Select(each => each.Body), Success = success.Steps, Failure = failure.Steps });
            script.Expect("the status of a transaction", 200, reply.Status);
            script.Expect($"the result of {string.Join(" and ", conditions.Select(each => each.Body))}", holds, (bool?)reply.Json["succeeded"]);

            (holds ? success : failure).Apply();
            var reads = reply.Json["responses"]!.AsArray().Skip(1).ToList();
            script.ExpectAll(
                "the state after a transaction",
                _keys.Select(key => _values.TryGetValue(key, out var value) ? $"{key}={value}" : $"{key}="),
                reads.Select(read => $"{read!["key"]}={read["value"]}"));
            foreach (var read in reads)
                _versions[$"{read!["key"]}"] = (long)read["version"]!;
        }
    }

    private static bool Compare(long left, string op, long right) => op switch
    {
        "=" => left == right,
        "!=" => left != right,
        "<" => left < right,
        "<=" => left <= right,
        ">" => left > right,
        _ => left >= right,
    };

    private (object Body, bool Holds) DrawCondition(string key)
    {
        var (op, offset) = (script.Any("=", "!=", "<", "<=", ">", ">="), script.Any(-9, -1, 0, 0, 1, 9));
        var exists = _values.TryGetValue(key, out var value);
        var version = exists ? _versions[key] : 0;
        var otherVersion = Math.Max(0, version + offset);
        return script.Any<(object, bool)>(
            (new { key, Exists = true }, exists),
            (new { key, Exists = false }, !exists),
            (new { key, op, Version = otherVersion }, Compare(version, op, otherVersion)),
            // An absent register is ordered like 0, but equals no value.
            (new { key, op, Value = $"{value + offset}" }, !exists && op is "=" or "!=" ? op is "!=" : Compare(value, op, value + offset)));
    }

    /// <summary>One write, followed by a read of every key.</summary>
    private (object[] Steps, Action Apply) DrawBranch()
    {
        var (key, number) = (script.Any(_keys), script.Random.Next(-12, 13));
        var (write, apply) = script.Any<(object, Action)>(
            (new { Put = key, Value = $"{number}" }, () => _values[key] = number),
            (new { Increment = key, Delta = number }, () => _values[key] = _values.GetValueOrDefault(key) + number),
            (new { Delete = key }, () => _values.Remove(key)));
        return ([write, .. _keys.Select(each => new { Get = each })], apply);
    }
}
