using System.Runtime.CompilerServices;
using Xunit;

namespace ActorDist.Testing;

/// <summary>Polls a condition, and fails the test with a description if the condition never holds.</summary>
internal static class Eventually
{
    /// <summary>The default timeout. It is generous, because a busy machine is slow and only a failing test waits this long.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Polls until a condition holds, quickly at first and later a few times a second. A failed HTTP request counts as "not yet".
    /// </summary>
    /// <param name="condition">The condition to wait for.</param>
    /// <param name="what">Describes the expected and the actual state. Called only on a timeout.</param>
    /// <param name="patience">The timeout, or null for <see cref="Patience"/>.</param>
    public static async Task HoldsAsync(Func<Task<bool>> condition, Func<string> what, TimeSpan? patience = null)
    {
        var longest = patience ?? Patience;
        var start = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var refused = "";
            try
            {
                if (await condition())
                    return;
            }
            catch (HttpRequestException e)
            {
                refused = $" ({e.Message})";
            }

            var passed = TimeProvider.System.GetElapsedTime(start);
            Assert.True(passed < longest, $"Not within {longest.TotalSeconds:0} s: {what()}{refused}");
            var pause = passed / 10;
            await Task.Delay(
                pause < ShortestPause ? ShortestPause : pause > LongestPause ? LongestPause : pause, TestContext.Current.CancellationToken);
        }
    }

    /// <inheritdoc cref="HoldsAsync(Func{Task{bool}}, Func{string}, TimeSpan?)"/>
    public static Task HoldsAsync(Func<bool> condition, Func<string> what, TimeSpan? patience = null) =>
        HoldsAsync(() => Task.FromResult(condition()), what, patience);

    /// <summary>Polls until a condition holds.</summary>
    /// <param name="condition">The condition to wait for.</param>
    /// <param name="what">The description for a timeout. Defaults to the condition's source text.</param>
    /// <param name="patience">The timeout, or null for <see cref="Patience"/>.</param>
    public static Task HoldsAsync(Func<Task<bool>> condition, [CallerArgumentExpression(nameof(condition))] string what = "", TimeSpan? patience = null) =>
        HoldsAsync(condition, () => what, patience);

    /// <inheritdoc cref="HoldsAsync(Func{Task{bool}}, string, TimeSpan?)"/>
    public static Task HoldsAsync(Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "", TimeSpan? patience = null) =>
        HoldsAsync(condition, () => what, patience);
}
