using Akka.Actor;

namespace ActorDist.Agent;

/// <summary>Attaches the agent to an actor system that was created without Akka.Hosting. Akka loads it by name.</summary>
internal sealed class AgentExtension : ExtensionIdProvider<AgentExtension>, IExtension
{
    public override AgentExtension CreateExtension(ExtendedActorSystem system)
    {
        AppAgent.Current?.Attach(system);

        // The list that names this extension hides the application's own list.
        foreach (var name in system.Settings.Config.Fallback?.GetStringList("akka.extensions", []) ?? [])
        {
            var type = Type.GetType(name, throwOnError: true)!;
            if (type != typeof(AgentExtension))
                system.RegisterExtension((IExtensionId)Activator.CreateInstance(type)!);
        }

        return this;
    }
}
