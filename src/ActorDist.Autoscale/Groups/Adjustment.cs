namespace ActorDist.Autoscale.Groups;

/// <summary>The way a policy changes the desired number of servers.</summary>
public abstract record Adjustment
{
    private Adjustment()
    {
    }

    /// <summary>Whether the adjustment requires a metric value.</summary>
    public virtual bool NeedsMetric => false;

    /// <summary>Computes the new desired size, before the group's minimum and maximum are applied.</summary>
    /// <param name="current">The current desired size.</param>
    /// <param name="metric">The metric value, if the adjustment requires one.</param>
    public abstract decimal Wanted(int current, double metric);

    /// <summary>Adds or removes a fixed number of servers.</summary>
    /// <param name="Servers">The signed change. Must not be 0.</param>
    public sealed record Change(int Servers) : Adjustment
    {
        /// <inheritdoc />
        public override decimal Wanted(int current, double metric) => (decimal)current + Servers;
    }

    /// <summary>Changes the size by a percentage. The change is rounded away from zero to whole servers.</summary>
    /// <param name="Value">The signed percentage. Must not be 0.</param>
    public sealed record Percent(decimal Value) : Adjustment
    {
        /// <inheritdoc />
        public override decimal Wanted(int current, double metric) => current + decimal.Round(
            current * Value / 100, Value < 0 ? MidpointRounding.ToNegativeInfinity : MidpointRounding.ToPositiveInfinity);
    }

    /// <summary>Sets the desired size to a fixed value.</summary>
    /// <param name="Capacity">The number of servers, 0 or more.</param>
    public sealed record Exact(int Capacity) : Adjustment
    {
        /// <inheritdoc />
        public override decimal Wanted(int current, double metric) => Capacity;
    }

    /// <summary>Applies the step whose range contains the metric. If no step matches, the size is unchanged.</summary>
    /// <param name="Bounds">The steps, in order and without overlap.</param>
    public sealed record Steps(IReadOnlyList<Step> Bounds) : Adjustment
    {
        /// <inheritdoc />
        public override bool NeedsMetric => true;

        /// <inheritdoc />
        public override decimal Wanted(int current, double metric) =>
            Bounds.FirstOrDefault(step => metric >= step.Lower && metric < step.Upper)?.By.Wanted(current, metric) ?? current;
    }

    /// <summary>
    /// Scales to keep a metric at its target, using the formula of the Kubernetes Horizontal Pod Autoscaler: <c>ceil(serving * metric /
    /// target)</c>. The metric must fall as servers are added.
    /// </summary>
    /// <param name="Target">The value to hold, above 0.</param>
    /// <param name="Tolerance">No change while <c>|metric / target - 1|</c> is at most this.</param>
    /// <param name="ScaleIn">Whether it may remove servers.</param>
    public sealed record TargetTracking(double Target, double Tolerance, bool ScaleIn) : Adjustment
    {
        /// <inheritdoc />
        public override bool NeedsMetric => true;

        /// <inheritdoc />
        public override decimal Wanted(int current, double metric) => Wanted(current, serving: current, metric);

        /// <summary>
        /// Scales from the number of active servers, because the metric does not yet reflect those that are still building.
        /// </summary>
        internal int Wanted(int desired, int serving, double metric)
        {
            // Rounding keeps 25 * 56 / 50 from becoming 28.000000000000004, and so 29.
            const int Digits = 9;
            if (serving == 0)
                return metric > 0 ? Math.Max(desired, 1) : desired;
            var ratio = Math.Clamp(metric / Target, 0, GroupLimits.MaxPercent);
            if (Math.Round(Math.Abs(ratio - 1), Digits) <= Tolerance)
                return desired;
            var needed = (int)Math.Min(Math.Ceiling(Math.Round(serving * ratio, Digits)), GroupLimits.MaxPercent);
            return ratio > 1 ? Math.Max(desired, needed) : ScaleIn ? Math.Min(desired, needed) : desired;
        }
    }

    /// <summary>A metric range and its adjustment.</summary>
    /// <param name="Lower">The inclusive lower bound, or negative infinity.</param>
    /// <param name="Upper">The exclusive upper bound, or positive infinity.</param>
    /// <param name="By">A <see cref="Change"/>, <see cref="Percent"/> or <see cref="Exact"/>.</param>
    public sealed record Step(double Lower, double Upper, Adjustment By);
}
