using Akka.Actor;
using Akka.Routing;

namespace ActorDist.Node.Actors;

/// <summary>Names the types of actors and messages, and tells the application's from the rest. The agent shares this folder.</summary>
internal static class TypeNames
{
    /// <summary>Akka's actors send strings and numbers too, so a type of .NET says nothing about its sender.</summary>
    private static readonly string[] LibraryNamespaces = ["Akka.", "Petabridge.", "System."];

    private static readonly string[] ToolAssemblies = ["ActorDist.Agent", "ActorDist.Faults", "ActorDist.Management"];

    public static string Of(Type type)
    {
        var name = type.Name.Split('`')[0];
        return type.IsConstructedGenericType ? $"{name}<{string.Join(", ", type.GenericTypeArguments.Select(Of))}>" : name;
    }

    public static bool IsApplications(Type type) =>
        !ToolAssemblies.Contains(type.Assembly.GetName().Name, StringComparer.Ordinal)
        && !Array.Exists(LibraryNamespaces, library => $"{type.Namespace}.".StartsWith(library, StringComparison.Ordinal));

    public static bool IsRouter(Props props) => props.RouterConfig is not (null or NoRouter);

    /// <summary>A router has no class of its own, so its configuration stands for it.</summary>
    public static Type TypeOf(Props props) => IsRouter(props) ? props.RouterConfig.GetType() : props.Type;
}
