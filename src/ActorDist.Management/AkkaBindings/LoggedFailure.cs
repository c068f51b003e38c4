using Akka.Event;

namespace ActorDist.Management.AkkaBindings;

/// <summary>A log event that says that something failed. Every such event counts, unless it is known to be harmless.</summary>
/// <param name="Source">The class that logged it.</param>
/// <param name="Template">Its text without the arguments, which may be message contents. Null if it has no separate arguments.</param>
/// <param name="Cause">Its exception, if any.</param>
internal sealed record LoggedFailure(string Source, string? Template, Exception? Cause)
{
    /// <summary>An FSM logs this under the application's class, instead of publishing an unhandled message.</summary>
    private const string UnhandledEventTemplate = "unhandled event ";

    /// <summary>
    /// These parts warn and retry whenever a node joins or leaves. If that lasts, the checks of membership, regions, shards and singletons
    /// report it, and the messages that sharding drops are counted as dead letters.
    /// </summary>
    private static readonly string[] WatchedNamespaces =
    [
        "Akka.Remote.", "Akka.Cluster.SBR.", "Akka.Cluster.Sharding.", "Akka.Cluster.Tools.Singleton.", "Akka.Management.Cluster.",
    ];

    private static readonly string[] WatchedSources = ["remoting", "Cluster (", "Cluster("];

    /// <summary>Akka gives these as the class of a logger that the application has named with a string, and of the system's own.</summary>
    private static readonly string[] SharedClasses = ["DummyClassForStringSources", "ActorSystemImpl"];

    /// <summary>Null if the event is no failure, or is covered by another check.</summary>
    public static LoggedFailure? Of(LogEvent logged)
    {
        var message = logged.Message as LogMessage;
        if (logged is not (Warning or Error) && logged.Cause is null)
            return null;
        if (IsWatchedElsewhere(logged))
            return null;

        // An application's own warning without an exception may be routine, such as one about a client's invalid input.
        var cause = logged.Cause ?? message?.Parameters().OfType<Exception>().FirstOrDefault();
        var isUnhandled = message?.Format.StartsWith(UnhandledEventTemplate, StringComparison.Ordinal) is true;
        if (logged is Warning && cause is null && !isUnhandled && !IsFromAkka(logged.LogClass))
            return null;
        return new LoggedFailure(logged.LogClass?.Name ?? "", message?.Format, cause);
    }

    public static bool IsAkkas(Type? type) => type?.Namespace is { } name && $"{name}.".StartsWith("Akka.", StringComparison.Ordinal);

    private static bool IsFromAkka(Type? logClass) =>
        IsAkkas(logClass) && !SharedClasses.Contains(logClass!.Name, StringComparer.Ordinal);

    private static bool IsWatchedElsewhere(LogEvent logged)
    {
        var space = $"{logged.LogClass?.Namespace}.";
        return space is "Akka.Cluster."
            || Array.Exists(WatchedNamespaces, start => space.StartsWith(start, StringComparison.Ordinal))
            || Array.Exists(WatchedSources, start => logged.LogSource?.StartsWith(start, StringComparison.Ordinal) is true);
    }
}
