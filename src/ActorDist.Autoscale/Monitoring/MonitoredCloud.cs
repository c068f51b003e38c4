using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Monitoring;

/// <summary>Records the outcome of every call to any driver.</summary>
internal sealed class MonitoredCloud(ICloud cloud, CloudCalls calls, UnmarkedGroups unmarked) : ICloud
{
    public Task<CloudAnswer> FenceAsync(string group, long epoch, CancellationToken cancellation) =>
        RecordAsync("fence", cloud.FenceAsync(group, epoch, cancellation));

    public async Task<CloudListing> ListAsync(string group, CancellationToken cancellation)
    {
        var listing = await RecordAsync("list", cloud.ListAsync(group, cancellation)).ConfigureAwait(false);
        unmarked.Record(group, listing);
        return listing;
    }

    public Task<CloudListing> FindAsync(string group, IReadOnlyList<string> servers, CancellationToken cancellation) =>
        RecordAsync("find", cloud.FindAsync(group, servers, cancellation));

    /// <summary>Not recorded, because a locked server that cannot be marked does not keep its group from scaling.</summary>
    async Task<CloudAnswer> ICloud.MarkAsync(string group, long epoch, CancellationToken cancellation)
    {
        var answer = await cloud.MarkAsync(group, epoch, cancellation).ConfigureAwait(false);
        if (answer.Outcome is CloudOutcome.Done)
            unmarked.Forget(group);
        return answer;
    }

    public Task<CloudAnswer> CreateAsync(string group, long epoch, ServerOrder order, CancellationToken cancellation) =>
        RecordAsync("create", cloud.CreateAsync(group, epoch, order, cancellation));

    public Task<CloudAnswer> DeleteAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        RecordAsync("delete", cloud.DeleteAsync(group, epoch, server, cancellation));

    public Task<CloudAnswer> DisownAsync(string group, long epoch, string server, CancellationToken cancellation) =>
        RecordAsync("disown", cloud.DisownAsync(group, epoch, server, cancellation));

    public Task<CloudAnswer> AttachAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        RecordAsync("attach", cloud.AttachAsync(group, epoch, server, balancer, cancellation));

    public Task<CloudAnswer> DrainAsync(string group, long epoch, string server, LoadBalancer balancer, CancellationToken cancellation) =>
        RecordAsync("drain", cloud.DrainAsync(group, epoch, server, balancer, cancellation));

    public Task<CloudAnswer> DetachAsync(string group, long epoch, string server, string balancer, CancellationToken cancellation) =>
        RecordAsync("detach", cloud.DetachAsync(group, epoch, server, balancer, cancellation));

    private Task<CloudAnswer> RecordAsync(string operation, Task<CloudAnswer> call) => RecordAsync(operation, call, answer => answer);

    private Task<CloudListing> RecordAsync(string operation, Task<CloudListing> call) => RecordAsync(operation, call, listing =>
        listing.Error is { } error ? new CloudAnswer(CloudOutcome.Busy, error) { RetryAfter = listing.RetryAfter } : CloudAnswer.Done);

    private async Task<T> RecordAsync<T>(string operation, Task<T> call, Func<T, CloudAnswer> answerOf)
    {
        try
        {
            var result = await call.ConfigureAwait(false);
            calls.Record(operation, answerOf(result));
            return result;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            calls.Record(operation, new CloudAnswer(CloudOutcome.Unknown, e.Message));
            throw;
        }
    }
}
