using System.Runtime.CompilerServices;

// These types were released in this assembly and are defined in ActorDist.Dashboard.
[assembly: TypeForwardedTo(typeof(ActorDist.Node.Commands.CommandDoorIdentity))]
[assembly: TypeForwardedTo(typeof(ActorDist.Node.Commands.CommandNode))]
