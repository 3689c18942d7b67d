//! Unit tests of `merchants`.

mod sealing;
