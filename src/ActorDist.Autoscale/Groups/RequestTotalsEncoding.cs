using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Stores <see cref="GroupState.Totals"/> in <see cref="AddedField.RequestTotals"/>, together with the group's dirty version. Nodes of
/// 0.1.1652 kept the field as it was, but raised the dirty version with each request. That reveals the outdated totals in their data.
/// </summary>
internal static class RequestTotalsEncoding
{
    /// <summary>Seven numbers of at most ten bytes, and a flag.</summary>
    private const int MaxBytes = 71;

    /// <summary>If the field is absent or outdated, all requests so far form a gap.</summary>
    public static RequestTotals Read(GroupState group)
    {
        var reader = new SpanReader(group.Added[AddedField.RequestTotals].Span);
        var isCurrent = reader.Remaining > 0 && reader.NonNegative("dirty version of the totals") == group.DirtyVersion;
        if (!isCurrent)
            return new RequestTotals(0, 0) { Gap = new TotalsGap(group.Ledger.Newest, group.DirtyVersion) };

        var totals = new RequestTotals(reader.NonNegative("requests"), reader.Signed("capacity"));
        return reader.Flag("has gap") ? totals with { Gap = reader.Gap() } : totals;
    }

    /// <summary>The group's added fields, with its current totals.</summary>
    public static AddedFields Write(GroupState group)
    {
        Span<byte> field = stackalloc byte[MaxBytes];
        var writer = new SpanWriter(field);
        writer.Unsigned((ulong)group.DirtyVersion);
        writer.Unsigned((ulong)group.Totals.Requests);
        writer.Signed(group.Totals.Capacity);
        writer.Flag(group.Totals.Gap is not null);
        if (group.Totals.Gap is { } gap)
            writer.Gap(gap);
        return group.Added.With(AddedField.RequestTotals, field[..writer.Length].ToArray());
    }

    public static TotalsGap Gap(this ref SpanReader reader) =>
        new(reader.NonNegative("sequence of the gap"), reader.NonNegative("dirty version of the gap"))
        {
            Calls = reader.NonNegative("calls in the gap"),
            CallCapacity = reader.Signed("capacity of the calls"),
        };

    public static void Gap(this ref SpanWriter writer, TotalsGap gap)
    {
        writer.Unsigned((ulong)gap.Sequence);
        writer.Unsigned((ulong)gap.DirtyVersion);
        writer.Unsigned((ulong)gap.Calls);
        writer.Signed(gap.CallCapacity);
    }
}
