// Package: ActorDist.Faults
using ActorDist.Faults;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder();
builder.Services.AddAkka("shop", akka => akka
    .WithRemoting("127.0.0.1", 0)
    .AddFaults());
using var host = builder.Build();
await host.StartAsync();
Console.WriteLine($"{host.Services.GetRequiredService<ActorSystem>().Name} runs normally outside a test");
await host.StopAsync();
