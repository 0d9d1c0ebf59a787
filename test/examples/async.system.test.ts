import '../../examples/async/election.test.ts';
