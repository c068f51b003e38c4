namespace ActorDist.Management.Overview.Gossip;

/// <summary>Converts a <see cref="GossipReport"/> to and from Protobuf.</summary>
internal static class GossipCodec
{
    public static Schema.GossipReport Encode(GossipReport report) => new()
    {
        Node = report.Node,
        Now = report.Now,
        Views = { report.Views.Select(EncodeView) },
        PhiThreshold = report.PhiThreshold,
        Heartbeats = { report.Heartbeats.Select(EncodeReading) },
        Silences = { report.Silences.Select(EncodeSilence) },
    };

    public static GossipReport Decode(Schema.GossipReport report) => new(
        report.Node,
        report.Now,
        [.. report.Views.Select(DecodeView)],
        report.PhiThreshold,
        [.. report.Heartbeats.Select(reading => new HeartbeatReading(reading.Node, reading.Phi, reading.SilentMs, reading.Late))])
    {
        Silences = [.. report.Silences.Select(DecodeSilence)],
    };

    private static Schema.Silence EncodeSilence(Silence silence) => new()
    {
        Node = silence.Node,
        Since = silence.Since,
        Until = silence.Until,
        Curve = { silence.Curve.Select(point => new Schema.PhiPoint { SilentMs = point.SilentMs, Phi = point.Phi }) },
    };

    private static Silence DecodeSilence(Schema.Silence silence) =>
        new(silence.Node, silence.Since, silence.Until, [.. silence.Curve.Select(point => new PhiPoint(point.SilentMs, point.Phi))]);

    private static Schema.GossipView EncodeView(GossipView view) => new()
    {
        At = view.At,
        Leader = view.Leader,
        Members = { view.Members.Select(EncodeMember) },
        Converged = view.IsConverged,
        Explanation = view.Explanation,
    };

    private static Schema.GossipMember EncodeMember(GossipMember member) =>
        new() { Node = member.Node, Status = member.Status, Reachable = member.IsReachable, Seen = member.HasSeen };

    private static Schema.HeartbeatReading EncodeReading(HeartbeatReading reading) =>
        new() { Node = reading.Node, Phi = reading.Phi, SilentMs = reading.SilentMs, Late = reading.IsLate };

    private static GossipView DecodeView(Schema.GossipView view) => new(
        view.At,
        view.Leader,
        [.. view.Members.Select(member => new GossipMember(member.Node, member.Status, member.Reachable, member.Seen))],
        view.Converged,
        view.Explanation);
}
