namespace ActorDist.Bench.Registers.Kills;

/// <summary>One kill.</summary>
/// <param name="System">The system.</param>
/// <param name="Member">The member that was killed.</param>
/// <param name="Gap">The write interruption on the survivors.</param>
/// <param name="Calm">The same over the seconds before the kill, for comparison.</param>
internal sealed record KillRow(string System, string Member, WriteGap Gap, WriteGap Calm);
