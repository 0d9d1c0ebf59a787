import '../../examples/availability/availability.test.ts';
