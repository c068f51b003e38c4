using System.Globalization;
using ActorDist.Core;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Links;

/// <summary>Specifies whether a link passes, delays or drops frames.</summary>
public sealed record LinkRule
{
    /// <summary>Longest delay, and longest jitter.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(60);

    /// <summary>The minimum rate in bytes per second. Below it, heartbeats would always time out.</summary>
    public const long MinRate = 1024;

    /// <summary>The maximum rate in bytes per second.</summary>
    public const long MaxRate = 1L << 30;

    /// <summary>The maximum loss probability.</summary>
    public const double MaxLoss = 0.9;

    private static readonly (string Suffix, long Bytes)[] Units = [("KiB", 1024), ("MiB", 1024 * 1024), ("kB", 1000), ("MB", 1_000_000), ("B", 1)];

    private LinkRule()
    {
    }

    /// <summary>Passes all frames without delay.</summary>
    public static LinkRule Pass { get; } = new();

    /// <summary>Drops all frames and blocks new connections.</summary>
    public static LinkRule Cut { get; } = new() { IsCut = true };

    /// <summary>Every frame is lost.</summary>
    public bool IsCut { get; private init; }

    /// <summary>How much later a frame arrives.</summary>
    public TimeSpan Delay { get; private init; }

    /// <summary>
    /// The maximum deviation from <see cref="Delay"/> in either direction, uniformly distributed. A connection's frames stay in order.
    /// </summary>
    public TimeSpan Jitter { get; private init; }

    /// <summary>The bandwidth in bytes per second across all connections, or null for no limit.</summary>
    public long? Rate { get; private init; }

    /// <summary>
    /// The packet loss probability, from 0 to <see cref="MaxLoss"/>. TCP retransmits, so a loss delays the frame and those behind it
    /// instead of dropping it.
    /// </summary>
    public double Loss { get; private init; }

    /// <summary>Whether the rule delays frames.</summary>
    public bool IsSlow => Delay > TimeSpan.Zero || Jitter > TimeSpan.Zero || Rate is not null || Loss > 0;

    /// <summary>Parses the rule for a slow link.</summary>
    /// <param name="delay">A duration such as <c>100ms</c>.</param>
    /// <param name="jitter">A duration no longer than the delay.</param>
    /// <param name="rate">Bytes per second, such as <c>64KiB</c>.</param>
    /// <param name="loss">A probability such as <c>1%</c> or <c>0.01</c>.</param>
    /// <exception cref="FaultRefusedException">A value is malformed or out of range, or none slows the link.</exception>
    public static LinkRule Slow(string? delay, string? jitter, string? rate, string? loss)
    {
        var rule = new LinkRule
        {
            Delay = Duration("delay", delay),
            Jitter = Duration("jitter", jitter),
            Rate = RateOf(rate),
            Loss = LossOf(loss),
        };
        if (rule.Jitter > rule.Delay)
            throw new FaultRefusedException($"the jitter ({jitter}) must not exceed the delay ({delay ?? "0"})");
        return rule.IsSlow ? rule : throw new FaultRefusedException("a slow link needs a delay, a rate or a loss");
    }

    /// <summary>Parses any rule, with values as for <see cref="Slow"/>. Returns <see cref="Pass"/> if no fault is given.</summary>
    /// <exception cref="FaultRefusedException">A value is invalid, or the link is both cut and slow.</exception>
    public static LinkRule Of(bool cut, string? delay, string? jitter, string? rate, string? loss)
    {
        var isSlow = (delay ?? jitter ?? rate ?? loss) is not null;
        if (cut && isSlow)
            throw new FaultRefusedException("a link cannot be both cut and slow");
        return cut ? Cut : isSlow ? Slow(delay, jitter, rate, loss) : Pass;
    }

    /// <summary>Returns <c>cut</c>, <c>pass</c>, or <c>slow</c> followed by its parameters.</summary>
    public override string ToString()
    {
        if (IsCut)
            return "cut";
        if (!IsSlow)
            return "pass";
        var text = "slow";
        if (Delay > TimeSpan.Zero)
            text += $" delay {DurationText.Format(Delay)}";
        if (Jitter > TimeSpan.Zero)
            text += $" jitter {DurationText.Format(Jitter)}";
        if (Rate is { } rate)
            text += $" rate {RateText(rate)}";
        return Loss > 0 ? text + string.Create(CultureInfo.InvariantCulture, $" loss {Loss:0.####}") : text;
    }

    /// <summary>A rate in the form that <see cref="Slow"/> takes.</summary>
    public static string RateText(long rate) => rate % 1024 == 0 ? $"{rate / 1024}KiB" : $"{rate}B";

    private static TimeSpan Duration(string name, string? text)
    {
        if (text is null)
            return TimeSpan.Zero;
        return DurationText.TryParse(text, out var duration) && duration >= TimeSpan.Zero && duration <= MaxDelay
            ? duration
            : throw new FaultRefusedException(
                $"{name} must be a duration such as 100ms, from 0 to {DurationText.Format(MaxDelay)}; it is '{text}'");
    }

    private static long? RateOf(string? text)
    {
        if (text is null)
            return null;
        var (suffix, bytes) = Array.Find(Units, unit => text.EndsWith(unit.Suffix, StringComparison.Ordinal));
        var digits = suffix is null ? text : text[..^suffix.Length];
        var rate = double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number * (suffix is null ? 1 : bytes)
            : double.NaN;
        return rate is >= MinRate and <= MaxRate
            ? (long)rate
            : throw new FaultRefusedException(
                $"rate must be in bytes per second, such as 64KiB or 1MiB, from {RateText(MinRate)} to {RateText(MaxRate)}; it is "
                + $"'{text}'");
    }

    private static double LossOf(string? text)
    {
        if (text is null)
            return 0;
        var isPercent = text.EndsWith('%');
        var share = double.TryParse(isPercent ? text[..^1] : text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number / (isPercent ? 100 : 1)
            : double.NaN;
        return share is >= 0 and <= MaxLoss
            ? share
            : throw new FaultRefusedException($"loss must be a fraction such as 1% or 0.01, from 0 to {MaxLoss}; it is '{text}'");
    }
}
