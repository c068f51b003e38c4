using System.Globalization;

namespace ActorDist.Autoscale.Groups;

/// <summary>Parses the metric of a policy execution. Monitoring systems send -1 for "no data", which would empty the group.</summary>
internal static class MetricText
{
    public static bool TryParse(string text, out double metric) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out metric) && double.IsFinite(metric) && metric >= 0;

    public static string Error(string text) =>
        $"metric must be one number that is not negative; it is '{text}'. If there is no measurement, do not execute the policy.";
}
