## What members read about content that hasn't crossed between sites

remote-gap-title = Aquí falta algo de { $group }
remote-gap-unreadable = Este sitio necesita una actualización para leer parte de lo que ha enviado { $group }. Hasta entonces, pueden faltar propuestas y los importes pueden estar desfasados. No se pierde nada. Avisa a quien administra este sitio.
remote-gap-no-room = Este sitio no tiene espacio para parte de lo que ha enviado { $group }, así que aquí faltan recibos, comentarios o propuestas. Pide a ese grupo que los envíe de otra forma, y avisa a quien administra este sitio.
remote-gap-unknown-statement = El sitio de { $group } envió un voto o una solicitud que este sitio no pudo leer por completo. Pide a quien administra este sitio que lo actualice, y pregunta a ese grupo qué envió.
remote-gap-unreadable-there = El sitio de { $group } necesita una actualización para leer parte de lo que se envió desde aquí. Hasta entonces, a sus miembros pueden faltarles propuestas, o pueden ver importes antiguos.
remote-gap-no-room-there = El sitio de { $group } no tiene espacio para parte de lo que se envió desde aquí, así que a sus miembros les faltan recibos, comentarios o propuestas.
remote-gap-outdated = El sitio de { $group } necesita una actualización a Folkmoot { $minimum } o posterior. Los votos y los comentarios le siguen llegando, pero los pagos conjuntos y las reglas especiales deben esperar. Pide a ese grupo que avise a quien lo administra.
payee-erased = Un miembro
problem-payments-need-newer-partner = Los pagos conjuntos deben esperar a que los sitios de todos los grupos socios estén al día. Pide que actualicen el sitio de este grupo y vuelve a intentarlo:
problem-receipt-not-arrived = Este recibo no está en este sitio. Si viene de otro sitio, puede que aún esté en camino, así que vuelve a intentarlo más tarde.

## The books of a venture that the group has left

former-books-link = Leer la copia de las cuentas que conserva tu grupo
former-books-title = Nuestra copia de las cuentas de { $venture }
former-books-about = Estas son las cuentas hasta el día en que salió { $group }, y los apuntes posteriores que le afectan.
table-former-books = Ingresos y pagos
none-former-books = No hubo ingresos ni pagos.
col-former-purpose = Concepto
col-former-in = Entradas
col-former-out = Salidas

## What the host reads

link-health-release = El otro sitio usa la versión { $release }.
link-health-outdated = Los sitios socios necesitan la versión { $minimum } o posterior, y ese sitio es más antiguo. Los votos siguen llegando, pero los pagos conjuntos, las cuentas y las reglas especiales esperan a que se actualice.
link-health-unreadable = Elementos que esta versión no puede leer: { $count }.
link-health-unreadable-remedy = Actualiza este sitio. Entonces leerá esos elementos.
link-health-over-quota = Elementos que superan los límites de almacenamiento de esta conexión: { $count }.
link-health-refused-items = Elementos rechazados por no ser válidos o llegar tarde: { $count }.
link-health-unknown-statement = Un mensaje firmado no se pudo leer por completo: { $at }.
link-health-unknown-statement-remedy = Actualiza este sitio, que entonces volverá a leer el mensaje. Una aportación o una petición de voto rechazada debe enviarse de nuevo.
link-health-unreadable-there = Elementos que el otro sitio no puede leer: { $count }.
link-health-unreadable-there-remedy = Pide a quien administra el otro sitio que lo actualice.
link-health-over-quota-there = Elementos para los que el otro sitio no tiene espacio: { $count }.
link-health-refused-items-there = Elementos que el otro sitio rechazó por no ser válidos o llegar tarde: { $count }.
