using Xunit.v3;

// These tests mostly wait for gossip and timeouts, so more of them run at a time than there are cores.
[assembly: Parallelization(MaxThreads = 4)]
