using System.Reflection;
using Akka.Actor;
using Akka.Remote;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Reads phi out of the detectors that the cluster feeds. Akka.NET 1.5.74 shows publicly whether a member is available, but keeps phi
/// itself, the detector of a given member and the time of its last heartbeat internal. A subclass set as <c>implementation-class</c>
/// could record heartbeats but would still not see phi, and one of our own would be a second detector that may disagree with the first;
/// so the three internal getters are bound by name here. If an upgrade renames one, phi is reported as missing.
/// </summary>
internal static class PhiAccess
{
    /// <summary>Why the getters do not bind to the loaded Akka.Remote, or null if they do.</summary>
    public static string? BindingError { get; } = Probe();

    /// <summary>Phi and the milliseconds since the last heartbeat; nulls when the detector is gone or is not phi accrual.</summary>
    public static (double? Phi, double? SinceLastHeartbeatMs) Read(DefaultFailureDetectorRegistry<Address> detectors, Address address) =>
        BindingError is null ? ReadBound(detectors, address) : (null, null);

    private static string? Probe()
    {
        try
        {
            var second = TimeSpan.FromSeconds(1);
            var detectors = new DefaultFailureDetectorRegistry<Address>(() => new PhiAccrualFailureDetector(8, 1, second, second, second));
            detectors.Heartbeat(Address.AllSystems);
            ReadBound(detectors, Address.AllSystems);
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
        // Right after a heartbeat the chance is 1 and its negative logarithm is minus zero: adding zero drops the sign.
        return ((double)Call(detector, "get_CurrentPhi")! + 0.0, last is null ? null : FailureDetector.DefaultClock() - last);
    }

    /// <summary>On .NET 8, UnsafeAccessor can bind neither generic nor internal types.</summary>
    private static object? Call(object target, string method, params object[] arguments) => target.GetType().InvokeMember(
        method, BindingFlags.InvokeMethod | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic, binder: null, target, arguments);
}
