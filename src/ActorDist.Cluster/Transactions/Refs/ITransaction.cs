namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>
/// The interface that a transaction body uses. Reads see a consistent snapshot and the body's own writes. After a conflict the body runs
/// again, so it must have no other side effects.
/// </summary>
public interface ITransaction
{
    /// <summary>Reads a value.</summary>
    Task<T> GetAsync<T>(Ref<T> source);

    /// <summary>Replaces the value when the transaction commits.</summary>
    void Set<T>(Ref<T> target, T value);

    /// <summary>Applies a function to the value and writes the result.</summary>
    /// <returns>The new value.</returns>
    Task<T> AlterAsync<T>(Ref<T> target, Func<T, T> change);

    /// <summary>
    /// Reads a value, and commits only if it is still unchanged. At <see cref="Core.Transactions.Isolation.RepeatableRead"/> and above,
    /// every read does this.
    /// </summary>
    Task<T> EnsureAsync<T>(Ref<T> source);

    /// <summary>
    /// Applies a commutative function, such as an addition, to the latest value at commit time. After a conflict only the function runs
    /// again, not the body. Also reading the value in the body loses that benefit.
    /// </summary>
    void Commute<T>(Ref<T> target, Func<T, T> change);

    /// <summary>
    /// Aborts this run, waits until a value that it read changes, and runs the body again. The task never completes successfully.
    /// </summary>
    Task RetryAsync();
}
