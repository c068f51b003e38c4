using Akka.Hosting;
using Carts;

var builder = WebApplication.CreateBuilder(args);
var mistake = builder.Configuration.GetValue<Mistake>("Mistake");
var journal = builder.Configuration.GetConnectionString("Journal")!;

builder.Services.AddMemoryCache();
builder.Services.AddAkka("carts", akka => akka
    .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
    .WithCarts(journal, mistake));

var app = builder.Build();
app.MapCarts(mistake);
app.Run();
