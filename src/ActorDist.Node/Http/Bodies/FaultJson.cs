using System.Globalization;
using System.Text.Json.Serialization;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Core;
using ActorDist.Faults;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the fault routes. They use the same terms as the <c>fault</c> palette.</summary>
internal static class FaultJson
{
    /// <summary>The body of POST /v1/faults: a network fault's shape and its parameters.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ShapeBody(
        string Shape,
        IReadOnlyList<string>? A = null,
        IReadOnlyList<string>? B = null,
        IReadOnlyList<string>? Nodes = null,
        string? Over = null,
        string? From = null,
        string? To = null,
        bool OneWay = false,
        string? Delay = null,
        string? Jitter = null,
        string? Rate = null,
        string? Loss = null)
    {
        /// <summary>Parses the fault.</summary>
        /// <exception cref="FaultRefusedException">The shape is unknown or a required parameter is missing.</exception>
        public FaultShape ToShape() => Shape switch
        {
            "partition" => new FaultShape.Partition(Group("a", A)!, Group("b", B)!),
            "isolate" => new FaultShape.Isolate(Group("nodes", Nodes)!),
            "bridge" => new FaultShape.Bridge(
                Needed("over", Over), A is null ? null : Group("a", A), B is null ? null : Group("b", B)),
            "majorities-ring" => new FaultShape.MajoritiesRing(),
            "cut" => new FaultShape.Cut(Needed("from", From), Needed("to", To), OneWay),
            "slow" => new FaultShape.Slow(LinkRule.Slow(Delay, Jitter, Rate, Loss), From, To, OneWay),
            "mend" => new FaultShape.Mend(Needed("from", From), Needed("to", To), OneWay),
            _ => throw new FaultRefusedException(
                $"there is no shape '{Shape}'. Use partition, isolate, bridge, majorities-ring, cut, slow or mend"),
        };

        private static IReadOnlyList<string> Group(string name, IReadOnlyList<string>? names) => FaultShape.Group(name, names ?? []);

        private string Needed(string name, string? value) =>
            value ?? throw new FaultRefusedException($"{Shape} needs '{name}', a node's name");
    }

    /// <summary>The body of PUT /v1/faults/clock.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ClockBody(string Node, string Skew);

    /// <summary>The body of PUT /v1/faults/node/clock.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record NodeClockBody(string Skew);

    /// <summary>The body of POST /v1/faults/process: <c>kill</c>, or <c>pause</c> for a time.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ProcessBody(string Node, string Fault, string? For = null);

    /// <summary>The body of POST /v1/faults/node/process.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record NodeProcessBody(string Fault, string? For = null);

    /// <summary>The body of POST /v1/faults/node. A rule without any fault heals its link.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record RulesBody(IReadOnlyList<RuleBody> Rules)
    {
        /// <summary>Converts link faults to a JSON body.</summary>
        public static RulesBody Of(IReadOnlyList<LinkFault> faults) => new([.. faults.Select(RuleBody.Of)]);
    }

    /// <summary>A link's rule.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record RuleBody(
        string From,
        string To,
        bool Cut = false,
        string? Delay = null,
        string? Jitter = null,
        string? Rate = null,
        string? Loss = null)
    {
        /// <summary>Converts a link fault to its JSON body.</summary>
        public static RuleBody Of(LinkFault fault) => new(
            fault.Link.From,
            fault.Link.To,
            fault.Rule.IsCut,
            fault.Rule.Delay > TimeSpan.Zero ? DurationText.Format(fault.Rule.Delay) : null,
            fault.Rule.Jitter > TimeSpan.Zero ? DurationText.Format(fault.Rule.Jitter) : null,
            fault.Rule.Rate is { } rate ? LinkRule.RateText(rate) : null,
            fault.Rule.Loss > 0 ? fault.Rule.Loss.ToString(CultureInfo.InvariantCulture) : null);

        /// <summary>Parses the rule.</summary>
        /// <exception cref="FaultRefusedException">A field is malformed.</exception>
        public LinkFault ToFault() => string.Equals(From, To, StringComparison.Ordinal) || From.Length == 0 || To.Length == 0
            ? throw new FaultRefusedException($"'from' and 'to' must be different nodes; they are '{From}' and '{To}'")
            : new LinkFault(new Link(From, To), LinkRule.Of(Cut, Delay, Jitter, Rate, Loss));
    }

    /// <summary>The response to a cluster-wide fault request.</summary>
    public sealed record OutcomeBody(
        string Fault,
        bool Made,
        IReadOnlyList<NodeBody> Nodes,
        IReadOnlyList<LinkRuleText> Links,
        IReadOnlyList<LinkRuleText> NotMade)
    {
        /// <summary>Converts a report to its JSON body.</summary>
        public static OutcomeBody Of(FaultReport report) => new(
            report.Fault,
            report.IsMade,
            [.. report.Nodes.Select(NodeBody.Of)],
            [.. report.Links.Select(LinkRuleText.Of)],
            [.. report.NotMade.Select(LinkRuleText.Of)]);
    }

    /// <summary>The outcome on one node: applied, failed or unknown.</summary>
    public sealed record NodeBody(string Node, string Outcome, string? Error)
    {
        /// <summary>Converts an outcome to its JSON body.</summary>
        public static NodeBody Of(NodeOutcome outcome) => new(outcome.Node, outcome.Outcome.ToString().ToLowerInvariant(), outcome.Error);
    }

    /// <summary>The answer of GET /v1/faults.</summary>
    public sealed record StatusBody(IReadOnlyList<NodeFaultStatus> Nodes, IReadOnlyList<NodeBody> Silent)
    {
        /// <summary>Converts a status to its JSON body.</summary>
        public static StatusBody Of(FaultStatus status) => new(status.Nodes, [.. status.Silent.Select(NodeBody.Of)]);
    }
}
