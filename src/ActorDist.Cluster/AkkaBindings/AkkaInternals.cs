using System.Reflection;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Checks at start-up that the loaded Akka.NET has the internal members that a feature binds by name.</summary>
internal static class AkkaInternals
{
    /// <summary>Runs a probe that uses each of the feature's bindings.</summary>
    /// <returns>Why the feature cannot work, or null.</returns>
    public static string? Check(string feature, Action probe)
    {
        try
        {
            probe();
            return null;
        }
        catch (Exception e) when (e.GetBaseException() is TypeLoadException or MissingMemberException or InvalidCastException)
        {
            var loaded = typeof(ActorSystem).Assembly.GetName();
            var built = typeof(AkkaInternals).Assembly.GetReferencedAssemblies().First(name => name.Name is "Akka");
            return $"{feature} uses an internal member that Akka.NET {loaded.Version?.ToString(3)} does not have "
                + $"({e.GetBaseException().Message}). Use Akka.NET {built.Version?.ToString(3)}, or upgrade ActorDist.";
        }
    }

    /// <summary>Runs the probe of a feature that has no fallback, and throws if it fails.</summary>
    /// <exception cref="ConfigurationException">A member is missing.</exception>
    public static void Require(string feature, Action probe)
    {
        if (Check(feature, probe) is { } error)
            throw new ConfigurationException(error);
    }

    /// <summary>Finds a property whose values have the given type.</summary>
    public static PropertyInfo Property<TValue>(Type type, string name) =>
        Member<PropertyInfo>(type, name) is var property && property.PropertyType.IsAssignableTo(typeof(TValue))
            ? property
            : throw new MissingMemberException(type.FullName, name);

    /// <summary>Finds a field of the given type.</summary>
    public static FieldInfo Field<TValue>(Type type, string name) =>
        Member<FieldInfo>(type, name) is var field && field.FieldType == typeof(TValue)
            ? field
            : throw new MissingMemberException(type.FullName, name);

    /// <summary>Finds an instance member of any visibility, or throws an exception that names it.</summary>
    public static T Member<T>(Type type, string name)
        where T : MemberInfo =>
        type.GetMember(name, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic).OfType<T>().FirstOrDefault()
        ?? throw new MissingMemberException(type.FullName, name);
}
