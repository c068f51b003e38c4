using ActorDist.Client;
using Akka.Coordination;

namespace ActorDist.Coordination;

/// <summary>Repeats a request until a node answers. A slow node is not abandoned: the next one is asked in addition.</summary>
/// <param name="nodes">The nodes, in the order to try.</param>
/// <param name="interval">The time until the next node is asked, and between attempts on one node.</param>
internal sealed class HedgedRequests(Func<IEnumerable<ILockNode>> nodes, TimeSpan interval)
{
    /// <exception cref="LeaseException">No node answered in time, or one rejected the request.</exception>
    public async Task<T> SendAsync<T>(Func<ILockNode, CancellationToken, Task<T>> request, CancellationToken deadline)
    {
        using var attempts = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        var (cancellation, error) = (attempts.Token, "No node has replied");
        try
        {
            return await await Task.WhenAny(nodes().Select(RepeatAsync));
        }
        catch (OperationCanceledException e)
        {
            throw new LeaseTimeoutException($"ActorDist did not answer in time. It requires a majority of its replicas. {error}", e);
        }
        catch (Exception e) when (e is not LeaseException)
        {
            throw new LeaseException($"The request to ActorDist failed: {e.Message}", e);
        }
        finally
        {
            await attempts.CancelAsync();
        }

        async Task<T> RepeatAsync(ILockNode node, int position)
        {
            for (var pause = position * interval; ; pause = interval)
            {
                await Task.Delay(pause, cancellation);
                try
                {
                    return await request(node, cancellation).WaitAsync(cancellation);
                }
                catch (NotDoneException e)
                {
                    error = e.Message;
                }
            }
        }
    }
}
