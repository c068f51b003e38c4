using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.Caching.Memory;

namespace Carts;

public static class Routes
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public static void MapCarts(this WebApplication app, Mistake mistake)
    {
        app.MapPost("/carts/{cart}/items/{item}", async (string cart, string item, IRequiredActor<Cart> carts) =>
        {
            if (mistake == Mistake.FireAndForget)
            {
                carts.ActorRef.Tell(new AddItem(cart, item));
                return Results.Accepted();
            }

            var added = await AskAsync(carts, new AddItem(cart, item));
            return added is not null || mistake == Mistake.SwallowedTimeout ? Results.NoContent() : Unknown();
        });

        app.MapGet("/carts/{cart}", async (string cart, IRequiredActor<Cart> carts, IMemoryCache cache) =>
        {
            if (cache.TryGetValue(cart, out var cached))
                return Results.Ok(cached);
            if (await AskAsync(carts, new GetCart(cart)) is not { } contents)
                return Unknown();

            if (mistake == Mistake.StaleRead)
                cache.Set(cart, contents, TimeSpan.FromSeconds(1));
            return Results.Ok(contents);
        });
    }

    private static IResult Unknown() => Results.Problem("The cart did not answer. Send the request again.", statusCode: 504);

    private static async Task<object?> AskAsync(IRequiredActor<Cart> carts, object message)
    {
        try
        {
            return await carts.ActorRef.Ask(message, Timeout);
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }
}
