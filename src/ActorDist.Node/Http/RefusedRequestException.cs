using ActorDist.Cluster.Crdts;

namespace ActorDist.Node.Http;

/// <summary>Rejects an HTTP request with a status code and an error message for the client.</summary>
internal sealed class RefusedRequestException(int status, string message) : Exception(message)
{
    /// <summary>The status code.</summary>
    public int Status => status;

    /// <summary>Creates a 400 error for an invalid request.</summary>
    public static RefusedRequestException BadRequest(string message) => new(StatusCodes.Status400BadRequest, message);

    /// <summary>Creates a 413 error for a body or value that exceeds a size limit.</summary>
    public static RefusedRequestException TooLarge(string message) => new(StatusCodes.Status413PayloadTooLarge, message);

    /// <summary>Parses a header or query parameter. A parse error becomes a 400 error that names the input.</summary>
    public static T Naming<T>(string name, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is FormatException or CrdtRefusedException)
        {
            throw BadRequest($"{name}: {e.Message}");
        }
    }

    /// <summary>Wraps a handler, turning this exception into an error response and a format exception into a 400.</summary>
    /// <typeparam name="T">The handler's service, which is resolved on the first request.</typeparam>
    public static RequestDelegate Answered<T>(IServiceProvider services, Func<HttpContext, T, Task> serve)
        where T : class
    {
        var service = new Lazy<T>(services.GetRequiredService<T>, LazyThreadSafetyMode.PublicationOnly);
        return async http =>
        {
            try
            {
                await serve(http, service.Value);
            }
            catch (RefusedRequestException refused)
            {
                await NodeJson.WriteErrorAsync(http, refused.Status, refused.Message);
            }
            catch (FormatException e)
            {
                await NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, e.Message);
            }
        };
    }
}
