using System.Reflection;
using Akka.Actor;
using Akka.Remote;

namespace ActorDist.Management.AkkaBindings;

/// <summary>
/// Reads phi from the cluster's failure detectors by reflection. Akka.NET 1.5 keeps phi, the per-member detector and the last heartbeat
/// time internal. A subclass could not see phi either, and a second detector might disagree with Akka's. If an upgrade renames one of the
/// getters, phi is reported as missing.
/// </summary>
internal static class PhiAccess
{
    /// <summary>Why the getters do not bind to the loaded Akka.Remote, or null if they do.</summary>
    public static string? BindingError { get; } = Probe();

    /// <summary>Phi and the milliseconds since the last heartbeat; nulls when the detector is gone or is not phi accrual.</summary>
    public static (double? Phi, double? SinceLastHeartbeatMs) Read(DefaultFailureDetectorRegistry<Address> detectors, Address address) =>
        BindingError is null ? ReadBound(detectors, address) : (null, null);

    /// <summary>A member's detector as it is now, or null unless its last heartbeat is older than <paramref name="lateMs"/>.</summary>
    public static SilentDetector? Freeze(DefaultFailureDetectorRegistry<Address> detectors, Address address, double lateMs) =>
        BindingError is null ? FreezeBound(detectors, address, lateMs) : null;

    private static string? Probe()
    {
        try
        {
            var second = TimeSpan.FromSeconds(1);
            var detectors = new DefaultFailureDetectorRegistry<Address>(() => new PhiAccrualFailureDetector(8, 1, second, second, second));
            detectors.Heartbeat(Address.AllSystems);
            ReadBound(detectors, Address.AllSystems);
            FreezeBound(detectors, Address.AllSystems, lateMs: -1)?.PhiAfter(0);
            return null;
        }
        catch (Exception e) when (e is MissingMemberException or InvalidCastException)
        {
            return e.Message;
        }
    }

    private static (double?, double?) ReadBound(DefaultFailureDetectorRegistry<Address> detectors, Address address)
    {
        if (Call(detectors, "GetFailureDetector", address) is not PhiAccrualFailureDetector detector)
            return (null, null);
        var last = (long?)Call(Call(detector, "get_State")!, "get_TimeStamp");
        // Right after a heartbeat, phi is -log10(1), which is negative zero. Adding zero drops the sign.
        return ((double)Call(detector, "get_CurrentPhi")! + 0.0, last is null ? null : FailureDetector.DefaultClock() - last);
    }

    private static SilentDetector? FreezeBound(DefaultFailureDetectorRegistry<Address> detectors, Address address, double lateMs)
    {
        if (Call(detectors, "GetFailureDetector", address) is not PhiAccrualFailureDetector detector)
            return null;
        var state = Call(detector, "get_State")!;
        if (Call(state, "get_TimeStamp") is not long last)
            return null;
        var silentMs = FailureDetector.DefaultClock() - last;
        if (silentMs <= lateMs)
            return null;

        // A heartbeat can arrive at any time, so phi is computed from this state and not from the detector's.
        var history = Call(state, "get_History")!;
        var mean = (double)Call(history, "get_Mean")! + (double)Call(detector, "get_AcceptableHeartbeatPauseMillis")!;
        var deviation = Call(detector, "EnsureValidStdDeviation", Call(history, "get_StdDeviation")!)!;
        return new SilentDetector(last, silentMs, after => Math.Max(0, (double)Call(detector, "Phi", after, mean, deviation)!));
    }

    /// <summary>
    /// Calls a method by reflection, because on .NET 8, <c>UnsafeAccessor</c> can bind neither generic nor internal types.
    /// </summary>
    private static object? Call(object target, string method, params object[] arguments) => target.GetType().InvokeMember(
        method, BindingFlags.InvokeMethod | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic, binder: null, target, arguments);

    /// <summary>The failure detector of a silent member at one moment.</summary>
    /// <param name="LastHeartbeat">In milliseconds on the detector's clock.</param>
    /// <param name="SilentMs">The time since then.</param>
    /// <param name="PhiAfter">Phi after a silence of so many milliseconds.</param>
    internal sealed record SilentDetector(long LastHeartbeat, long SilentMs, Func<long, double> PhiAfter);
}
