//! Takes TLS connections so that strangers cannot keep the nodes out. A handshake that fails costs nobody else any time, and
//! where there are too many, the oldest gives way: a node finishes its own within milliseconds.

use std::{
    collections::VecDeque,
    io,
    net::{IpAddr, Ipv6Addr, SocketAddr},
    time::Duration,
};

use tokio::{
    net::{TcpListener, TcpStream},
    task::{AbortHandle, JoinSet},
};
use tokio_rustls::{server::TlsStream, TlsAcceptor};

/// Handshakes under way from one IPv4 address, or one IPv6 network of 64 bits.
const MOST_OF_A_SOURCE: usize = 64;

/// Handshakes under way from all sources; each holds a file descriptor.
const MOST: usize = 256;

type Accepted = (TlsStream<TcpStream>, SocketAddr);

/// A listening socket with its handshakes under way; they end when it is dropped. Belongs to one task.
pub(crate) struct Handshakes {
    socket: TcpListener,
    acceptor: TlsAcceptor,
    deadline: Duration,
    tasks: JoinSet<io::Result<Accepted>>,
    oldest_first: VecDeque<(IpAddr, AbortHandle)>,
}

impl Handshakes {
    pub(crate) fn new(socket: TcpListener, acceptor: TlsAcceptor, deadline: Duration) -> Self {
        Self {
            socket,
            acceptor,
            deadline,
            tasks: JoinSet::new(),
            oldest_first: VecDeque::new(),
        }
    }

    /// The next connection whose handshake succeeded. Fails only when the socket itself does. Safe to cancel.
    pub(crate) async fn accept(&mut self) -> io::Result<Accepted> {
        loop {
            tokio::select! {
                // What has ended comes first, so that a flood cannot pile it up.
                biased;
                Some(ended) = self.tasks.join_next() => match ended {
                    Ok(Ok(accepted)) => return Ok(accepted),
                    Ok(Err(failure)) => tracing::debug!("A TLS handshake failed: {failure}"),
                    Err(evicted) => tracing::debug!("A TLS handshake gave way: {evicted}"),
                },
                connection = self.socket.accept() => {
                    let (stream, peer) = connection?;
                    self.begin(stream, peer);
                    // Lets the evicted handshake close its descriptor before the next one is opened.
                    tokio::task::yield_now().await;
                }
            }
        }
    }

    fn begin(&mut self, stream: TcpStream, peer: SocketAddr) {
        let source = source_of(peer.ip());
        self.make_room(source);
        let handshake = tokio::time::timeout(self.deadline, self.acceptor.accept(stream));
        let task = self.tasks.spawn(async move { Ok((handshake.await??, peer)) });
        self.oldest_first.push_back((source, task));
    }

    fn make_room(&mut self, source: IpAddr) {
        self.oldest_first.retain(|(_, task)| !task.is_finished());
        let of_source = self.oldest_first.iter().filter(|(other, _)| *other == source).count();
        let evicted = if of_source >= MOST_OF_A_SOURCE {
            self.oldest_first.iter().position(|(other, _)| *other == source)
        } else {
            (self.oldest_first.len() >= MOST).then_some(0)
        };
        if let Some((_, task)) = evicted.and_then(|index| self.oldest_first.remove(index)) {
            task.abort();
        }
    }
}

fn source_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from(u128::from(address) >> 64 << 64).into(),
        address => address,
    }
}
