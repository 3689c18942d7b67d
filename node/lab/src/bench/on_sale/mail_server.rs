//! A mail server on loopback that notes who has been sent a PDF, and when.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::Instant;

/// Every PDF starts with `%PDF-`, which is this in Base64.
const PDF_START: &[u8] = b"JVBERi";

#[derive(Default)]
pub(super) struct Inbox {
    /// When each address got its first PDF.
    pub(super) arrivals: HashMap<String, Instant>,
    /// A new leader sends again what its predecessor had not recorded as sent.
    pub(super) repeated: usize,
}

pub(crate) struct MailServer {
    port: u16,
    inbox: Arc<Mutex<Inbox>>,
    _listening: JoinSet<()>,
}

impl MailServer {
    pub(crate) async fn start() -> std::io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let (port, inbox, mut listening) = (listener.local_addr()?.port(), Arc::default(), JoinSet::new());
        let shared = Arc::clone(&inbox);
        listening.spawn(async move {
            let mut sessions = JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                while sessions.try_join_next().is_some() {}
                sessions.spawn(serve(stream, Arc::clone(&shared)));
            }
        });
        Ok(Self { port, inbox, _listening: listening })
    }

    /// The `[mail]` section of a node's configuration, with the default rates or those of a service for bulk mail.
    pub(crate) fn settings(&self, has_default_rates: bool) -> String {
        let rates = if has_default_rates { "" } else { "letters_per_second = 1000\n" };
        format!(
            "[mail]\nserver = \"127.0.0.1\"\nport = {}\nsecurity = \"none\"\nsender = \"tickets@usher.example\"\n{rates}",
            self.port
        )
    }

    pub(super) fn inbox(&self) -> MutexGuard<'_, Inbox> {
        self.inbox.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn serve(stream: TcpStream, inbox: Arc<Mutex<Inbox>>) -> std::io::Result<()> {
    let (mut stream, mut line, mut to) = (BufReader::new(stream), Vec::new(), String::new());
    // While the text of an e-mail arrives: whether it has had a PDF so far.
    let mut text = None;
    stream.write_all(b"220 mail.example\r\n").await?;
    loop {
        line.clear();
        if stream.read_until(b'\n', &mut line).await? == 0 {
            return Ok(());
        }
        let reply: &[u8] = match text {
            Some(has_pdf) if line != b".\r\n" => {
                text = Some(has_pdf || line.starts_with(PDF_START));
                continue;
            }
            Some(has_pdf) => {
                let mut inbox = inbox.lock().unwrap_or_else(PoisonError::into_inner);
                if inbox.arrivals.contains_key(&to) {
                    inbox.repeated += 1;
                } else if has_pdf {
                    inbox.arrivals.insert(to.clone(), Instant::now());
                }
                text = None;
                b"250 OK\r\n"
            }
            None if line.starts_with(b"DATA") => {
                text = Some(false);
                b"354 Go on\r\n"
            }
            None if line.starts_with(b"QUIT") => return stream.write_all(b"221 Bye\r\n").await,
            None => {
                if line.starts_with(b"RCPT") {
                    String::from_utf8_lossy(&line).split(['<', '>']).nth(1).unwrap_or_default().clone_into(&mut to);
                }
                b"250 OK\r\n"
            }
        };
        stream.write_all(reply).await?;
    }
}
