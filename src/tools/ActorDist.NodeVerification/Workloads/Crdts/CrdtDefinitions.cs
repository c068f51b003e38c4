using System.Text.Json.Nodes;
using static ActorDist.NodeVerification.Workloads.Crdts.ConflictRule;

namespace ActorDist.NodeVerification.Workloads.Crdts;

/// <summary>Every operation of every CRDT type.</summary>
internal static class CrdtDefinitions
{
    /// <summary>Elements that hash to the same one of a set's 64 parts, so that their updates conflict within one state.</summary>
    private static readonly string[] Elements = ["11", "1q", "q1", "qq"];

    private static readonly string[] Keys = ["a", "b"];

    public static IReadOnlyList<CrdtDefinition> Akka { get; } =
    [
        new("gcounter", AddWins, (random, _) => Count(random.Next(1, 100))),
        new("pncounter", AddWins, (random, _) => Count(Amount(random))),
        new("gset", AddWins, (_, number) => Add($"e{number}")),
        new("orset", AddWins, Set),
        new("flag", AddWins, (_, _) => Flag(isOn: true)),
        new("lww-register", OneValue, (_, number) => Assign(number)),
        new("lww-map", OneValue, (random, number) => OfKey(random, number, key => Assign(number, key, $"{key}/"))),
        new("pncounter-map", AddWins, (random, number) => OfKey(random, number, key => Count(Amount(random), key, $"{key}/"))),
        new("multimap", AddWins, (random, number) => OfKey(random, number, key => Set(random, number, key, $"{key}/"))),
    ];

    public static IReadOnlyList<CrdtDefinition> StateBased { get; } =
    [
        new("mv-register", AddWins, (_, number) => Replace(number)),
        Extreme("max-register", sign: 1),
        Extreme("min-register", sign: -1),
        new("ew-flag", AddWins, (random, _) => Flag(random.Next(2) == 0)),
        new("dw-flag", RemoveWins, (random, _) => Flag(random.Next(2) == 0)),
        new("aw-set", AddWins, Set),
        new("rw-set", RemoveWins, Set),
        new("2p-set", Permanent, (random, number) => Set(random, number) with { HasPrecondition = true }),
        new("lww-set", Timestamp, Set),
        new("bounded-counter", AddWins, (random, _) =>
            (random.Next(4) == 0 ? new(new { Act = "transfer", By = 20, To = $"n{random.Next(1, 4)}" }) : Count(Amount(random))) with { HasPrecondition = true }),
        new("resettable-counter", AddWins, (random, _) => random.Next(5) == 0 ? new(new { Act = "reset" }) { Removes = _ => true } : Count(Amount(random))),
        new("aw-graph", AddWins, (random, _) => Graph(random, edgeAddsVertices: true)),
        new("2p2p-graph", Permanent, (random, _) => Graph(random, edgeAddsVertices: false) with { HasPrecondition = true }),
        new("dag", AddWins, Dag) { Facts = DagFacts },
        new("map", AddWins, Map),
        Editing("text"),
    ];

    public static IReadOnlyList<CrdtDefinition> OperationBased { get; } =
    [
        new("op-counter", AddWins, (random, _) => Count(Amount(random))),
        new("op-set", AddWins, Set),
        new("op-register", AddWins, (_, number) => Replace(number)),
        Editing("op-text"),
    ];

    public static IEnumerable<CrdtDefinition> All => [.. Akka, .. StateBased, .. OperationBased];

    private static string Any(Random random, string[] choices) => choices[random.Next(choices.Length)];

    private static Func<string, bool> Under(string prefix) => fact => fact.StartsWith(prefix, StringComparison.Ordinal);

    private static int Amount(Random random) => random.Next(1, 100) * (random.Next(3) == 0 ? -1 : 1);

    private static CrdtUpdate Count(long amount, string? path = null, string at = "") =>
        new(new { Act = amount < 0 ? "dec" : "inc", By = Math.Abs(amount), path }, $"{at}count") { Amount = amount };

    private static CrdtUpdate Add(string element, string? path = null, string at = "") => new(new { Act = "add", element, path }, at + element);

    private static CrdtUpdate Set(Random random, int number) => Set(random, number, path: null, "");

    private static CrdtUpdate Set(Random random, int number, string? path, string at) => (random.Next(5), Any(random, Elements)) switch
    {
        (0, _) => Add($"e{number}", path, at),
        (1 or 2, var element) => Add(element, path, at),
        (_, var element) => new(new { Act = "remove", element, path }) { Removes = (at + element).Equals },
    };

    private static CrdtUpdate Flag(bool isOn, string? path = null, string at = "") =>
        isOn ? new(new { Act = "enable", path }, $"{at}on") : new(new { Act = "disable", path }) { Removes = Under(at) };

    private static CrdtUpdate Assign(int number, string? path = null, string at = "") =>
        new(new { Act = "set", Value = $"v{number}", path }, $"{at}set", $"{at}=v{number}") { Removes = Under($"{at}=") };

    private static CrdtUpdate Replace(int number, string? path = null, string at = "") =>
        new(new { Act = "set", Value = $"v{number}", path }, $"{at}v{number}") { Removes = Under(at) };

    /// <summary>
    /// Draws an update or removal of a map key. Some keys are written once and never removed, so every later read must have them.
    /// </summary>
    private static CrdtUpdate OfKey(Random random, int number, Func<string, CrdtUpdate> update) => (random.Next(4), Any(random, Keys)) switch
    {
        (0, var key) => new(new { Act = "remove", Path = key }) { Removes = Under($"{key}/") },
        (1, _) => update($"k{number}"),
        (_, var key) => update(key),
    };

    private static CrdtUpdate Map(Random random, int number) => random.Next(9) switch
    {
        0 => new(new { Act = "remove", Path = "m", Field = "map" }) { Removes = Under("m:map/") },
        1 => new(new { Act = "remove", Path = "m/c", Field = "counter" }) { Removes = Under("m:map/c:counter/") },
        2 or 3 or 4 => Count(Amount(random), "m/c", "m:map/c:counter/"),
        5 or 6 => Set(random, number, "m/s", "m:map/s:set/"),
        7 => Replace(number, "r", "r:register/"),
        _ => Flag(random.Next(2) == 0, "f", "f:flag/"),
    };

    private static CrdtUpdate Graph(Random random, bool edgeAddsVertices)
    {
        var (from, to) = (Any(random, Elements), Any(random, Elements));
        var edge = $"edges/{from}->{to}";
        return random.Next(7) switch
        {
            0 => new(new { Act = "remove", Element = from }) { Removes = fact => fact.Contains(from, StringComparison.Ordinal) },
            1 => new(new { Act = "remove", from, to }) { Removes = edge.Equals },
            2 or 3 => new(new { Act = "edge", from, to }, edgeAddsVertices ? [edge, $"vertices/{from}", $"vertices/{to}"] : [edge]),
            _ => Add(from, at: "vertices/"),
        };
    }

    /// <summary>
    /// Draws an update of a DAG. One choice is an edge from the end to the start, which would close a cycle and so must add nothing.
    /// </summary>
    private static CrdtUpdate Dag(Random random, int number) => random.Next(6) switch
    {
        0 => new(new { Act = "edge", From = "$", To = "^" }) { HasPrecondition = true },
        1 => new(new { Act = "edge", From = "^", To = "$" }),
        _ => Add($"v{number}") with { Adds = [$"vertices/v{number}", $"edges/^->v{number}", $"edges/v{number}->$"] },
    };

    /// <summary>Leaves out the initial graph, and the origin that the node appends to a vertex.</summary>
    private static IEnumerable<(string, long?)> DagFacts(JsonNode value) => CrdtDefinition.Flatten(value, "")
        .Where(each => each.Fact is not ("vertices/^" or "vertices/$" or "edges/^->$"))
        .Select(each => (string.Join("->", each.Fact.Split("->").Select(vertex => vertex.Split('@')[0])), each.Count));

    private static CrdtDefinition Extreme(string type, int sign) => new(type, Permanent, (random, number) =>
    {
        var value = sign * (number + random.Next(10));
        return new(new { Act = "set", Value = $"{value}" }, "set", $"{value}")
        {
            Removes = fact => int.TryParse(fact, provider: null, out var other) && sign * other < sign * value,
        };
    })
    {
        Facts = value => [("set", null), ($"{value}", null)],
    };

    private static CrdtDefinition Editing(string type) => new(type, Text, (random, number) => random.Next(4) == 0
        ? new(new { Act = "edit", Index = 0, Delete = 1 }) { HasPrecondition = true }
        : new(new { Act = "edit", Index = 0, Insert = $"{(char)('A' + number)}" }, $"{(char)('A' + number)}"))
    {
        Facts = value => $"{value}".Select(character => ($"{character}", (long?)null)),
    };
}
