// Package: ActorDist.Autoscale
using ActorDist.Autoscale.Groups;

var web = new GroupConfiguration("web", CooldownSeconds: 60, MinEntities: 2, MaxEntities: 10, Order: default, Metadata: []);
Console.WriteLine($"5 servers plus 50% are {DesiredCapacity.After(web, 5, new Adjustment.Percent(50))}");
