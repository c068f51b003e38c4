using Akka.Actor;
using Akka.Configuration;
using AkkaTransport = Akka.Remote.Transport.Transport;

namespace ActorDist.Faults.AkkaBindings;

/// <summary>Creates Akka's TCP transport while remoting starts. The type is internal, and Akka also loads it by name.</summary>
internal static class AkkaTcp
{
    private const string TypeName = "Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote";

    public static AkkaTransport Create(ActorSystem system, Config config)
    {
        var type = Type.GetType(TypeName) ?? throw new ConfigurationException(
            $"ActorDist uses '{TypeName}', which this version of Akka.NET does not have. Upgrade ActorDist.");
        return (AkkaTransport)Activator.CreateInstance(type, system, config)!;
    }
}
