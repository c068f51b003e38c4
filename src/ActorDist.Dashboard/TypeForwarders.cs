using System.Runtime.CompilerServices;

// These types were released in this assembly and are defined in ActorDist.Management, which does not need ASP.NET Core.
[assembly: TypeForwardedTo(typeof(ActorDist.Dashboard.ClusterDashboard))]
[assembly: TypeForwardedTo(typeof(ActorDist.Dashboard.ClusterDashboardOptions))]
[assembly: TypeForwardedTo(typeof(ActorDist.Node.Commands.CommandDoorIdentity))]
[assembly: TypeForwardedTo(typeof(ActorDist.Node.Commands.CommandNode))]
