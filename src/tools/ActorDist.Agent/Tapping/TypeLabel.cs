using System.Collections.Concurrent;
using ActorDist.Agent.AkkaBindings;
using ActorDist.Node.Actors;

namespace ActorDist.Agent.Tapping;

/// <summary>What a send needs to know about the type of its message. There is one label per type.</summary>
internal sealed class TypeLabel(Type type)
{
    private static readonly ConcurrentDictionary<Type, TypeLabel> Known = new();

    public string Name { get; } = TypeNames.Of(type);

    public bool IsApplications { get; } = TypeNames.IsApplications(type);

    public bool IsPlumbing { get; } = RewrittenAkka.IsPlumbing(type);

    public static TypeLabel Of(Type type) => Known.GetOrAdd(type, static each => new TypeLabel(each));
}
