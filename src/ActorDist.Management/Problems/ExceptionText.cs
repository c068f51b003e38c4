using System.Reflection;
using Akka.Actor;
using Akka.Pattern;

namespace ActorDist.Management.Problems;

/// <summary>Summarizes an exception in one short line.</summary>
internal static class ExceptionText
{
    private const int MaxLength = 200;

    /// <summary>The exception that the application or its library threw, followed by its root cause if it has one.</summary>
    public static string Of(Exception exception)
    {
        while (IsWrapper(exception) && exception.InnerException is { } inner)
            exception = inner;
        var root = exception.GetBaseException();
        return ReferenceEquals(root, exception) ? Line(exception) : $"{Line(exception)} ({Line(root)})";
    }

    /// <summary>
    /// Akka's wrappers describe the message that was being processed, or list the arguments of the actor's constructor. An open circuit
    /// breaker would hide the error that names the database.
    /// </summary>
    private static bool IsWrapper(Exception exception) => exception
        is ActorInitializationException or PreRestartException or TypeLoadException or AggregateException or TargetInvocationException
        or OpenCircuitException;

    private static string Line(Exception exception)
    {
        var type = exception.GetType().Name;

        // Akka writes the message that could not be stashed into the text of these.
        if (exception is StashOverflowException or IllegalActorStateException)
            return type;
        var text = exception.Message.AsSpan();
        if (text.IndexOfAny('\r', '\n') is >= 0 and var end)
            text = text[..end];
        return text.Length > MaxLength ? $"{type}: {text[..MaxLength]}..." : $"{type}: {text}";
    }
}
