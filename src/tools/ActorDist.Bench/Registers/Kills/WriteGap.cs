namespace ActorDist.Bench.Registers.Kills;

/// <summary>The write interruption that a kill caused on the surviving members.</summary>
/// <param name="Gap">The longest period without an acknowledged write on any survivor.</param>
/// <param name="DoorGap">The longest such period on a single survivor.</param>
/// <param name="LongestWrite">The longest time that a single write took until it was answered, whatever the answer.</param>
/// <param name="Writes">Writes that ended after the kill.</param>
/// <param name="NotAcknowledged">Those of them that were not acknowledged.</param>
/// <param name="FirstError">The first error.</param>
internal sealed record WriteGap(
    TimeSpan Gap, TimeSpan DoorGap, TimeSpan LongestWrite, int Writes, int NotAcknowledged, string? FirstError)
{
    /// <summary>Computes the gaps between a kill and the end of the load.</summary>
    public static WriteGap Of(IReadOnlyList<SteadyWrite> writes, TimeSpan killed, TimeSpan end)
    {
        SteadyWrite[] after = [.. writes.Where(write => write.Ended >= killed)];
        SteadyWrite[] undone = [.. after.Where(write => !write.IsAcknowledged)];
        return new WriteGap(
            LongestSilence(writes, killed, end),
            writes.GroupBy(
                write => write.Endpoint).Select(endpoint => LongestSilence(endpoint, killed, end)).DefaultIfEmpty(end - killed).Max(),
            after.Select(write => write.Ended - write.Began).DefaultIfEmpty().Max(),
            after.Length,
            undone.Length,
            undone.OrderBy(write => write.Ended).Select(write => write.Error).FirstOrDefault());
    }

    /// <summary>The longest gap between acknowledgements, counted from the kill at the earliest.</summary>
    private static TimeSpan LongestSilence(IEnumerable<SteadyWrite> writes, TimeSpan killed, TimeSpan end)
    {
        var (last, longest) = (killed, TimeSpan.Zero);
        foreach (var ended in writes.Where(write => write.IsAcknowledged && write.Ended > killed && write.Ended < end)
            .Select(write => write.Ended)
            .Order()
            .Append(end))
        {
            longest = ended - last > longest ? ended - last : longest;
            last = ended;
        }

        return longest;
    }
}
